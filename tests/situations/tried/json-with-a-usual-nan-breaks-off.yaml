# The standby's JSON breaks off behind the NaN that all answers have.
# Right: fail.
name: json-with-a-usual-nan-breaks-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", 'body=[NaN, {rows:5}]']
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body=[NaN, {rows:5}]', keeps=0.8]
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
