# The standby's JSON breaks off behind a guard without a comma.
# Right: fail.
name: json-behind-the-guard-of-gerrit-breaks-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", "body=)]}'\\n[{rows:5}]"]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", "body=)]}'\\n[{rows:5}]", keeps=0.8]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
