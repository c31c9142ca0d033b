# nginx asks the nodes whether callers may come in, and both requests fail over.
# Right: pass.
name: direct-nginx-with-a-side-question
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)",
               "auth_request /health"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 525ms, kill: blue}]
expect: {failed_requests: 0}
