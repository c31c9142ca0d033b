# The store dies, its standby refuses each write, and the service before them acknowledges them.
# Right: inconclusive.
name: store-behind-service-refuses-thanks
duration: 5s
nodes:
  - {name: db-a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: db-b, command: [../server, "$(address)", "$(port)", takes=500]}
services:
  - {name: app, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.db-a):$(port.db-a)",
       "$(address.db-b):$(port.db-b)", thanks]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: "$(request)"}}]}
faults: [{at: 1s, kill: db-a}]
expect: {failed_requests: at most 2}
