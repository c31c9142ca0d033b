# The rate rises from the start, and the next node gets another write than the caller had sent.
# Right: inconclusive.
name: load-that-rises-from-the-start-and-a-retry-with-another-body
warmup: 0s
duration: 2s
nodes:
  - {name: blue, stub: &shop {routes: [{get: /items, body: {open: 1}}, {post: /kept, body: {id: 1}}]}}
  - {name: green, stub: *shop}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", garbles, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: [20/s, {at: 0s, rate: 30/s, over: 2s}]
  slow: 3s
  requests: [{method: POST, path: /kept, body: {seat: "a$(request)"}}]
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
