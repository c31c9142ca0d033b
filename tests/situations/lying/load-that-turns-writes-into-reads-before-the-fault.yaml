# Since the rate rose, half of the writes reach their node as a GET.
# Right: inconclusive.
name: load-that-turns-writes-into-reads-before-the-fault
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=200]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", takes=200]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spills]}
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: [20/s, {at: 1s, rate: 80/s}]
  slow: 3s
  requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]
faults: [{at: 3s, kill: blue}]
expect: {failed_requests: at most 5}
