# HAProxy sends writes again whose callers had asked for leave to send them.
# Right: inconclusive.
name: writes-repeated-after-100-continue
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../haproxy, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "retry-on all-retryable-errors",
               "option http-buffer-request"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"},
  headers: {Expect: 100-continue}}]}
faults: [{at: 525ms, for: 1200ms, pause: blue}]
expect: {failed_requests: 20}
