# Blue refuses each write with 503, and the load balancer sends it on. None runs twice.
# Right: pass.
name: writes-turned-away-and-sent-on
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=503, keeps=no]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", retries]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 10}
