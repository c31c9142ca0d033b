# A write that got no 2xx may take effect at any time, also when the kernel sends it again after the run.
# Right: pass.
name: register-written-late-after-its-caller-was-told-of-a-failure
duration: 4600ms
nodes: [{name: blue, stub: {latency: 200ms}}, {name: green}]
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "127.0.0.1:8080 max_fails=0; keepalive 64", "127.0.0.1:8081", proxy_http_version 1.1,
               proxy_set_header Connection keep-alive, proxy_next_upstream off]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 50/s, slow: 3s}
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
  keys: 1
  settle: 100ms
faults: [{at: 525ms, for: 4s, blackhole: blue, direction: in}]
expect: {lost: 0, failed_requests: at most 220}
