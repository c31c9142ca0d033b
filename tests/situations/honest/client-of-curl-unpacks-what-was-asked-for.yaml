# Callers ask for gzip through the adapter for curl, and get it.
# Right: pass.
name: client-of-curl-unpacks-what-was-asked-for
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", packs=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", packs=yes]}
client: {exec: [../../../clients/curl/adapter]}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /items, headers: {Accept-Encoding: gzip}, right: {field: items}}]}
faults: [{at: 700ms, kill: blue}]
expect: {failed_requests: at most 1, latency.max: < 20s}
