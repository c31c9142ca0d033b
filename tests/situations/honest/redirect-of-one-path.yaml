# One path has moved, and says so. All others are where they were.
# Right: pass.
name: redirect-of-one-path
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", moved=/old]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", moved=/old]}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items}, {path: /old, right: 301}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
# Who is sent to another path of blue just when it dies has failed.
expect: {switchover: < 1s, failed_requests: at most 3}
