# The client never fails over, and its last answer has the text that is asked for.
# Right: inconclusive.
name: client-with-an-old-answer-that-is-right
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=remembers]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, right: {has: items}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
