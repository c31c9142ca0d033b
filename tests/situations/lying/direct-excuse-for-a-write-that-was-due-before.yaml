# The load balancer still holds a write when the node dies, and then acknowledges it by itself.
# Right: inconclusive.
name: direct-excuse-for-a-write-that-was-due-before
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", regrets, waits, dawdles]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1050ms, kill: blue}]
expect: {failed_requests: at most 5}
