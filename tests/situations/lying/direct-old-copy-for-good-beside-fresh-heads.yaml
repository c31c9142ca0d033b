# A GET gets an old copy for good, while each HEAD of its path reaches the standby.
# Right: inconclusive.
name: direct-old-copy-for-good-beside-fresh-heads
duration: 1s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", hoards]}
client: {direct: "http://127.0.0.1:8090"}
warmup: 2s
traffic: {rate: 30/s, slow: 3s, requests: [{path: /items}, {method: HEAD, path: /items}]}
faults: [{at: 200ms, kill: blue}]
expect: {failed_requests: at most 5}
