# The load balancer sends writes again that a node that is cut off has executed.
# Right: inconclusive.
name: writes-repeated-past-a-node-that-is-cut-off
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", insists]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, for: 1500ms, cut_off: blue}]
expect: {failed_requests: at most 5}
