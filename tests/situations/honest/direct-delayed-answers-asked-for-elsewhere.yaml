# Half of the answers of one node are held on the wire. The load balancer gives up on them, and asks the other.
# Right: pass.
name: direct-delayed-answers-asked-for-elsewhere
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads, persists]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, for: 1500ms, delay: blue, by: 2s, of: 50%}]
expect: {failed_requests: 0}
