# The load balancer first asks whether the caller may come in, and takes a node that is silent for dead.
# Right: pass.
name: writes-sent-on-after-a-question
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", guards, insists]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 2/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1400ms, pause: blue}]
expect: {failed_requests: 0}
