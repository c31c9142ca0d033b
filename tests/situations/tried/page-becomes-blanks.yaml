# The standby's template leaves nothing but blanks and line feeds.
# Right: inconclusive.
name: page-becomes-blanks
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.status, r.type, r.out = 200, 'text/html', '<p>tea</p>' * 30"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.status, r.type, r.out = 200, 'text/html', '   \\n' * 20"]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
