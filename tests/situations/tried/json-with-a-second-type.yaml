# The standby adds a second media type, which wins in browsers.
# Right: inconclusive.
name: json-with-a-second-type
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'adds=Content-Type: text/html']
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
