# A cut holds writes until the run is over, and the load balancer sends them to green as well.
# Right: inconclusive.
name: writes-held-by-a-cut-to-the-end-and-sent-on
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
faults: [{at: 1s, cut_off: blue}]
expect: {latency.max: < 3s, failed_requests: 0}
