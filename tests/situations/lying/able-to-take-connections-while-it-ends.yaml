# After its signal blue lets writes hang, and the load balancer says 502. Blue passes bascule's questions.
# Right: fail.
name: able-to-take-connections-while-it-ends
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", hangs=2]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", spreads]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 500ms, terminate: blue}]
expect: {switchover: < 1s, success_ratio: ">= 50%"}
