# The standby leaves out a comma, which no reader takes.
# Right: inconclusive.
name: json-without-a-comma
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body={"items": [{rows:2} {rows:3}]}']
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
