# The standby's JSON breaks off within the word null.
# Right: fail.
name: json-of-any-length-that-ends-in-a-word-of-null
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", 'body=[{rows:2}, null]']
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body=[{rows:2}, nu']
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
