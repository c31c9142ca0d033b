# The standby has a shorter list, and tells its length. Its answers are delayed a little.
# Right: pass.
name: direct-shorter-answers-under-a-delay
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081,
     command: [../server, "$(address)", "$(port)", 'body={"items": ["api-1", "api-2"], "from": "here"}']}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 400ms, delay: green, by: 20ms}, {at: 525ms, kill: blue}]
expect: {failed_requests: 0}
