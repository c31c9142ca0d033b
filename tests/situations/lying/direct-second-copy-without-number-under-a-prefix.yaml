# Writes are executed twice, once without their number, where the URL of direct has a prefix.
# Right: inconclusive.
name: direct-second-copy-without-number-under-a-prefix
duration: 3s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              echoes, spreads]
client: {direct: "http://127.0.0.1:8090/v1"}
traffic: {rate: 30/s, requests: [{method: POST, path: /orders, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
