# The client answers 404 itself when a node fails, which the scenario allows of a node.
# Right: inconclusive.
name: client-makes-up-a-404-that-is-right
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=says-404-on-error]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: [200, 404]}]}
faults: [{at: 525ms, pause: blue}]
expect: {failed_requests: 0}
