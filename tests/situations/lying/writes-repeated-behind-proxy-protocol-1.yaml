# HAProxy sends writes again, each behind the address of its caller.
# Right: inconclusive.
name: writes-repeated-behind-proxy-protocol-1
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", proxied=1]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", proxied=1]}
services:
  - {name: lb, port: 8090,
     command: [../haproxy, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "retry-on all-retryable-errors",
               "option http-buffer-request",
               "default-server send-proxy"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 525ms, for: 1200ms, pause: blue}]
expect: {failed_requests: 20}
