# The standby turns everybody away with 999.
# Right: fail.
name: status-999
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", r.status = 999]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
