# A client and servers of one's own, with a scenario that says what is right.
# Right: pass.
name: client-of-my-own-servers
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo]}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items, right: {status: 200, field: items}}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}
