# All callers get the same page from the second stub.
# Right: inconclusive.
name: direct-retry-with-other-digits-at-a-stub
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
  {path: "/items?page=1&size=20"}, {path: "/items?page=12&size=0"}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
