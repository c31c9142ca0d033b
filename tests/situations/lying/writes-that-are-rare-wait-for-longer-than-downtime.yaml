# Reads go on while every write is slow for 3 s.
# Right: inconclusive.
name: writes-that-are-rare-wait-for-longer-than-downtime
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", splits]}
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 40/s
  slow: 300ms
  requests: [{path: /items, weight: 5}, {method: POST, path: /kept, body: {id: "$(request)"}}]
faults: [{at: 500ms, for: 3s, delay: green, by: 350ms}]
expect: {downtime: < 1500ms}
