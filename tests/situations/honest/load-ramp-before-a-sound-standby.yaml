# An entry first comes after the load began to rise, and the standby serves it as well.
# Right: pass.
name: load-ramp-before-a-sound-standby
warmup: 500ms
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body={"mean": 4.5}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"mean": 4.5}']}
traffic:
  rate: [2/s, {at: 0s, rate: 60/s, over: 500ms}]
  slow: 3s
  requests: [{path: /role, weight: 4}, {path: /items}]
faults: [{at: 2s, kill: blue}]
expect: {failed_requests: at most 2}
