# The standby gets the same seat with every write.
# Right: inconclusive.
name: direct-retry-with-the-body-of-another-write
duration: 2s
nodes:
  - {name: blue, stub: &shop {routes: [{get: /items, body: {open: 1}}, {post: /kept, body: {id: 1}}]}}
  - {name: green, stub: *shop}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", reuses]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [
  {method: POST, path: /kept, body: {seat: "$(request)"}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
