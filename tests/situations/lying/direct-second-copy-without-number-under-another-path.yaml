# Writes are executed twice, once without their number, behind a proxy that shortens their path.
# Right: inconclusive.
name: direct-second-copy-without-number-under-another-path
duration: 3s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              echoes, spreads, trims]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: POST, path: /api/orders, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
