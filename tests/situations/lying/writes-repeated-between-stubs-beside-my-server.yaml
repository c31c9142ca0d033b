# Writes run at two stubs, and a third node, which keeps no log, is never asked.
# Right: inconclusive.
name: writes-repeated-between-stubs-beside-my-server
duration: 3s
nodes:
  - {name: blue, port: 8080}
  - {name: green, port: 8081}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", insists]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /api/reservations, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 1500ms, pause: blue}]
expect: {latency.max: < 3s, failed_requests: 0}
