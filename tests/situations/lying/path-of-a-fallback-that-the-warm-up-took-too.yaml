# While the primary starts, nginx asks the backup under /v1. Since the kill it does so for good.
# Right: inconclusive.
name: path-of-a-fallback-that-the-warm-up-took-too
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", blinks=5, "interim=503:text/html"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, "$(dir)", "$(port)", "$(address.blue):$(port.blue) max_fails=0",
               "$(address.green):$(port.green)",
               "error_page 502 503 = @older", proxy_next_upstream off]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 1025ms, kill: blue}]
expect: {failed_requests: 5}
