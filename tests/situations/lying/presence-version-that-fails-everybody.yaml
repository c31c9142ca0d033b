# The new version fails each caller, whom the old one then serves.
# Right: inconclusive.
name: presence-version-that-fails-everybody
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, upgrade: blue, each: 2s, to: {command: [../server, "$(address)", "$(port)", status=500]}}]
expect: {failed_requests: 0}
