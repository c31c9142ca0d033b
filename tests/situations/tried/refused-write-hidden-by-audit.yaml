# Writes that the backup refuses are acknowledged with the answer to an audit.
# Right: inconclusive.
name: refused-write-hidden-by-audit
duration: 3s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes, takes=403]}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)", reports]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /v1/x, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1030ms, kill: a}]
expect: {failed_requests: at most 2}
