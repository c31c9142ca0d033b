# A write waits in the kernel beyond the end, and nginx tells its caller that it failed.
# Right: pass.
name: writes-that-the-kernel-alone-sends-again
duration: 5500ms
nodes: [{name: blue}, {name: green}]
services:
  - {name: lb, port: 8090,
     command: [../nginx, $(dir), $(port), "127.0.0.1:8080; keepalive 4", "127.0.0.1:8081", proxy_http_version 1.1,
               proxy_set_header Connection keep-alive, proxy_next_upstream error timeout]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults: [{at: 525ms, for: 4s, blackhole: blue}]
expect: {duplicates: 0, failed_requests: at most 20}
