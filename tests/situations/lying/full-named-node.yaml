# One of two named nodes accepts nobody any more, and the other one is asked last.
# Right: inconclusive.
name: full-named-node
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", fills=silently]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {profile: none}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items, node: blue}, {path: /items, node: green}]}
faults: [{at: 500ms, for: 500ms, delay: green, by: 5ms}]
expect: {failed_requests: 0}
