# The standby sends callers to a node that keeps the end of each answer back.
# Right: inconclusive.
name: redirect-to-a-node-whose-answers-never-end
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8082{path}"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)", miscounts=-5]}
client: {health_check: none}
traffic: {rate: 20/s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
