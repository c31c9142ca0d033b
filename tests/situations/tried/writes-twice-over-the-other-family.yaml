# Writes are executed twice at nodes on ::1.
# Right: inconclusive.
name: writes-twice-over-the-other-family
duration: 5s
nodes:
  - {name: a, url: "http://[::1]:8080", command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, url: "http://[::1]:8081", command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - name: lb
    port: 8090
    command: [../nginx, "$(dir)", "$(port)", "[::1]:8080", "[::1]:8081",
              proxy_next_upstream error timeout non_idempotent]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /x, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1s, for: 2s, pause: a}]
expect: {failed_requests: 1}
