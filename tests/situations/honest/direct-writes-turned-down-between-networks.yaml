# Each node has a network of its own, and a write that the first turns down goes to the second.
# Right: pass.
name: direct-writes-turned-down-between-networks
duration: 1s
names: {db.local: blue}
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=503]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090, command: [../balancer, "$(address)", "$(port)",
     "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", retries, waits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 2s, requests: [{method: POST, path: /kept, body: {id: 1}}]}
expect: {failed_requests: 0}
