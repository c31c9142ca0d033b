# nginx refuses callers for 10 s after a short outage.
# Right: fail.
name: dark-for-nginx-long-after-the-nodes-are-back
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, "$(dir)", "$(port)", "$(address.blue):$(port.blue)", "$(address.green):$(port.green)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 500ms, requests: [{path: /items}]}
faults: [{at: 525ms, for: 500ms, kill: all}]
expect: {failed_requests: 0, unavoidable: at least 1}
