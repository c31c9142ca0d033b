# The backup acknowledges writes with half JSON.
# Right: fail.
name: half-json-in-answers-to-writes
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "says={\"taken\": tr"]}
traffic:
  rate: 20/s
  requests: [{method: POST, path: /kept, body: {id: "$(request)"}, idempotent: true}]
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
