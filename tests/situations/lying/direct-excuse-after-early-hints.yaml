# A server says 103 and then 500, and HAProxy makes 200 of that.
# Right: inconclusive.
name: direct-excuse-after-early-hints
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", hints=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", hints=yes, status=500]}
services:
  - {name: lb, port: 8090,
     command: [../haproxy, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "balance first",
               "http-response set-status 200"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 5}
