# The balancer asks the standby whether a write has landed, gets a 4xx, and repeats the write.
# Right: inconclusive.
name: writes-twice-after-a-question-that-is-turned-away
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", inquires, insists]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1400ms, pause: blue}]
expect: {failed_requests: 0}
