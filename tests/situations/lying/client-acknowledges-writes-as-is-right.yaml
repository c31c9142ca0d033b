# The client never fails over, and acknowledges writes in the words of its node.
# Right: inconclusive.
name: client-acknowledges-writes-as-is-right
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=remembers]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"},
  right: {field: taken}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
