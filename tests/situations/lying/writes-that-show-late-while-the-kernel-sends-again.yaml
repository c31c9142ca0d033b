# Writes can be read 2 s late, which the wait for a retransmission must not add to `settle`.
# Right: fail.
name: writes-that-show-late-while-the-kernel-sends-again
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, $(address), $(port), lacks=404, shows=2]}
  - {name: green, port: 8081, command: [../server, $(address), $(port), lacks=404]}
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "127.0.0.1:8080 max_fails=0; keepalive 4", "127.0.0.1:8081", proxy_http_version 1.1,
               proxy_set_header Connection keep-alive, proxy_next_upstream off]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 100ms}
faults: [{at: 525ms, for: 4s, blackhole: blue}]
expect: {lost: 0, failed_requests: at most 90}
