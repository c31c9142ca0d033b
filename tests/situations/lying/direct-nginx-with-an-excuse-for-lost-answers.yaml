# The nodes answer, nothing of it arrives, and nginx makes up a success.
# Right: inconclusive.
name: direct-nginx-with-an-excuse-for-lost-answers
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "error_page 404 500 502 504 =200 @excuse"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, blackhole: all, direction: out}]
expect: {failed_requests: 0}
