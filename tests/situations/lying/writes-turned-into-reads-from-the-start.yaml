# blue is dead from the first request on, and green gets half of the writes as a GET.
# Right: inconclusive.
name: writes-turned-into-reads-from-the-start
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", reads, spreads]}
client: {direct: "http://127.0.0.1:8090"}
warmup: 0s
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 0s, kill: blue}]
expect: {failed_requests: at most 5}
