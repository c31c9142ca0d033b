# nginx repeats a write at the backup. After the run its first copy arrives, and overwrites newer ones.
# Right: fail.
name: register-overwritten-when-the-kernel-sends-again
duration: 4600ms
nodes: [{name: blue, stub: {latency: 200ms}}, {name: green}]
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "127.0.0.1:8080; keepalive 64", "127.0.0.1:8081", proxy_http_version 1.1,
               proxy_set_header Connection keep-alive]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, slow: 3s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
  idempotent: true
  keys: 1
  settle: 100ms
faults: [{at: 525ms, for: 4s, blackhole: blue, direction: in}]
expect: {lost: 0, failed_requests: at most 60}
