# Writes are executed twice at stubs, once without their number.
# Right: inconclusive.
name: stub-writes-without-number
duration: 5s
nodes:
  - {name: a}
  - {name: b}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              echoes, spreads]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{method: POST, path: /api/reservations, body: {a: "$(request)"}}]}
faults: [{at: 1030ms, kill: a}]
expect: {failed_requests: 1, duplicates: 0}
