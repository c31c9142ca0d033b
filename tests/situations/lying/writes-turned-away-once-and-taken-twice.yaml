# Blue refuses each write with 503. Green takes it, and so does red, which gets a copy.
# Right: inconclusive.
name: writes-turned-away-once-and-taken-twice
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=503, keeps=no]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)", "$(address.blue):$(port.blue)",
               "$(address.green):$(port.green)", "$(address.red):$(port.red)", retries, mirrors]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1s, for: 200ms, pause: green}]
expect: {failed_requests: at most 10}
