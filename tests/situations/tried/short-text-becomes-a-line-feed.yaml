# The standby answers with a line feed alone in place of a short text.
# Right: inconclusive.
name: short-text-becomes-a-line-feed
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.status, r.type, r.out = 200, 'text/plain', '4711.50'"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.status, r.type, r.out = 200, 'text/plain', chr(10)"]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
