# The standby's large JSON breaks off beyond its first MiB.
# Right: fail.
name: json-of-two-megabytes-breaks-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", 'body=[{rows:70000}]']
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body=[{rows:70000}]', keeps=0.8]
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
