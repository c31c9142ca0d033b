# The standby's JSON breaks off.
# Right: fail.
name: json-with-a-type-in-capitals-breaks-off
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)", 'type=Application/JSON;charset=UTF-8']
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'type=Application/JSON;charset=UTF-8', keeps=0.8]
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
