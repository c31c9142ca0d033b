# Writes are executed twice, once without their number, where the URL ends with a slash.
# Right: inconclusive.
name: second-copy-under-a-closing-slash
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              echoes, spreads]
client: {direct: "http://127.0.0.1:8090/"}
traffic: {rate: 20/s, requests: [{method: POST, path: /x, body: {id: "$(request)", seat: a}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 1}
