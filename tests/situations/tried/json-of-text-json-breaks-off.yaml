# The standby's text/json breaks off.
# Right: fail.
name: json-of-text-json-breaks-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.type = 'text/json'"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.type, r.status, r.out = 'text/json', 200, ITEMS[:40]"]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
