# The frozen stub executes the writes that have gone on to the server beside it.
# Right: inconclusive.
name: writes-repeated-from-a-stub-to-my-server
duration: 2s
nodes:
  - {name: blue, port: 8080, stub: {routes: [{post: /kept, status: 201, body: {taken: true}}]}}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", insists]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 500ms, for: 1s, pause: blue}]
expect: {failed_requests: 0}
