# Each node tells its name. The name of the second is shorter, and so is its answer.
# Right: pass.
name: body-one-letter-shorter
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body={"from": "api-10"}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"from": "api-9"}']}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}
