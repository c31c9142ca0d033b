# The client sends a write again that a frozen server has, and both servers take it.
# Right: inconclusive.
name: writes-repeated-by-a-built-in-client
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {retry: {methods: all}, attempt_timeout: 500ms}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 1500ms, pause: blue}]
expect: {failed_requests: == 0}
