# Writes are executed twice, once without their number, by a gateway whose audits have always come so.
# Right: inconclusive.
name: direct-second-copy-without-number-beside-audits-without
duration: 3s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              echoes, spreads, notifies]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 30/s
  requests:
    - {method: POST, path: /orders, body: {id: "$(request)", seat: a}}
    - {method: POST, path: /audit, body: {id: "$(request)", seat: a}}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
