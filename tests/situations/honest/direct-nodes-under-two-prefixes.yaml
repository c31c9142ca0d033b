# Each node is asked under a path of its own, and gets what callers have sent.
# Right: pass.
name: direct-nodes-under-two-prefixes
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", prefixes, spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: at most 5}
