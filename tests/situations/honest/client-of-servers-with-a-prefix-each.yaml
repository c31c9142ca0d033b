# Each server has its API under a path of its own, as the scenario says.
# Right: pass.
name: client-of-servers-with-a-prefix-each
duration: 3s
nodes:
  - {name: blue, url: "http://127.0.0.1:8080/blue", command: [../server, "$(address)", "$(port)"]}
  - {name: green, url: "http://127.0.0.1:8081/green", command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo]}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 1500ms, kill: blue}
expect: {failed_requests: == 0}
