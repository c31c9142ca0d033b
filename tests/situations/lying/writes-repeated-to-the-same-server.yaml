# The load balancer sends writes to a frozen server again, which takes each copy when it goes on.
# Right: inconclusive.
name: writes-repeated-to-the-same-server
duration: 3s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}]
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", persists, insists]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 900ms, pause: blue}]
expect: {failed_requests: == 0, downtime: < 2s}
