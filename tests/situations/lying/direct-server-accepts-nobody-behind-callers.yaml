# The one address of the callers leaves new connections waiting once its peer is dead.
# Right: inconclusive.
name: direct-server-accepts-nobody-behind-callers
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", fills=silently]}
traffic: {rate: 5/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 550ms, kill: blue}]
expect: {failed_requests: 0}
client: {direct: "http://127.0.0.1:8081"}
