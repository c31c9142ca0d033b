# The retry differs only behind the first 80 bytes of its query.
# Right: inconclusive.
name: direct-retry-that-changes-the-end-of-a-long-query
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", garbles, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [
  {path: "/items?LONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONGLONG&seat=a"}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
