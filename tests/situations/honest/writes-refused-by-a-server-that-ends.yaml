# A server closes its port long before it ends. The load balancer sends on only the writes that were refused.
# Right: pass.
name: writes-refused-by-a-server-that-ends
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", closes=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 1/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 400ms, terminate: blue}]
expect: {failed_requests: 0}
