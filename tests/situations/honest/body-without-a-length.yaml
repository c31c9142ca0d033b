# Pages without a length end with their connection. blue is told to end, and cuts none of them.
# Right: pass.
name: body-without-a-length
duration: 4500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=no, drains=1]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", whole=no]}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, slow: 900ms, requests: [{path: /page}]}
faults:
  - {at: 1s, for: 3s, terminate: blue}
expect: {switchover: < 1s, failed_requests: == 0}
