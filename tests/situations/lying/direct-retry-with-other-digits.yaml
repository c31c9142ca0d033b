# All callers get the same page from the standby.
# Right: inconclusive.
name: direct-retry-with-other-digits
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", reuses]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [
  {path: "/items?page=1&size=20"}, {path: "/items?page=12&size=0"}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
