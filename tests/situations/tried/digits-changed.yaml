# Since the failover the writes for three users all reach the same one.
# Right: inconclusive.
name: digits-changed
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes]}
services:
  - name: lb
    port: 8090
    command: [../balancer, "$(address)", "$(port)", "$(address.a):$(port.a)", "$(address.b):$(port.b)", reuses]
client: {direct: "http://127.0.0.1:8090"}
traffic:
  rate: 20/s
  requests:
    - {method: PUT, path: "/v1/users/1", body: {id: 1, seat: a}}
    - {method: PUT, path: "/v1/users/2", body: {id: 1, seat: a}}
    - {method: PUT, path: "/v1/users/3", body: {id: 1, seat: a}}
faults: [{at: 1030ms, kill: a}]
expect: {failed_requests: 0}
