# The standby's deep JSON lacks its last brackets.
# Right: fail.
name: deep-json-breaks-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.status, r.out = 200, '[' * 300 + '1' + ']' * 300"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.status, r.out = 200, '[' * 300 + '1' + ']' * 44"]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
