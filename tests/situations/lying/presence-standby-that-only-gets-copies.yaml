# Green gets a copy of each write at its port, and no caller; it is killed.
# Right: inconclusive.
name: presence-standby-that-only-gets-copies
duration: 3500ms
nodes:
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "ships=$(address.green):$(port.green)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1500ms, kill: green}]
expect: {switchover: < 1s, failed_requests: 0}
