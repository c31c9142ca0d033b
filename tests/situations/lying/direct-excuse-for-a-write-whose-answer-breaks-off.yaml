# The node dies after the head of its 201, and the balancer gives an excuse with 200.
# Right: inconclusive.
name: direct-excuse-for-a-write-whose-answer-breaks-off
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", pauses=0.09]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", regrets, waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1045ms, kill: blue}]
expect: {failed_requests: at most 5}
