# The standby's large JSON has a NaN beyond its first MiB.
# Right: inconclusive.
name: json-of-two-megabytes-ends-with-nan
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", 'body=[{rows:70000}]']
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body=[{rows:70000},NaN]']
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
