# Writes lose their query on the way to the backup, and the fault comes at once.
# Right: inconclusive.
name: query-lost-without-a-past
warmup: 0s
duration: 3s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              strays, spreads]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 30/s, requests: [{method: PUT, path: "/v1/seat?row=seven", body: {id: "$(request)", seat: a}}]}
faults: [{at: 0s, kill: a}]
expect: {failed_requests: at most 1}
