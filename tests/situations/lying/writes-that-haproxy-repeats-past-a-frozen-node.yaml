# Orders that waited at the frozen node are executed twice.
# Right: inconclusive.
name: writes-that-haproxy-repeats-past-a-frozen-node
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../haproxy, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "retry-on all-retryable-errors"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, for: 1s, pause: blue}]
expect: {failed_requests: 0}
