# A server thaws, and the adapter for curl tells many long answers at once.
# Right: pass.
name: client-of-curl-tells-long-bodies-at-once
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body={long}"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body={long}"]}
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 8/s, slow: 5s, requests: [{path: /items, right: {has: long}}]}
faults: [{at: 100ms, for: 1500ms, pause: blue}]
expect: {failed_requests: 0}
