# A server keeps each write and says 500, and HAProxy sends it to the other.
# Right: inconclusive.
name: writes-repeated-after-a-500
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", takes=500]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../haproxy, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "retry-on all-retryable-errors",
               "option http-buffer-request"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 5}
