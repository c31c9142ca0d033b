# Blue says that it is not ready, and serves those whom nginx passes on after its wait for green.
# Right: fail.
name: able-while-it-drains-behind-a-balancer
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), drains=4, warns=yes], ready: {http: /health}}
  - {name: green, port: 8081, command: [../server, $(address), $(port)]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "127.0.0.1:8080; server 127.0.0.1:8081 max_fails=0", "127.0.0.1:8081",
               proxy_read_timeout 1500ms, proxy_next_upstream error timeout non_idempotent]}
client: {direct: "http://127.0.0.1:8090", order: round-robin}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: 1}, idempotent: true}]}
faults: [{at: 500ms, terminate: blue}, {at: 1500ms, for: 2s, pause: green}]
expect: {worst_latency: < 1s, failed_requests: 0}
