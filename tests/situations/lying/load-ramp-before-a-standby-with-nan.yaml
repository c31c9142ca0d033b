# An entry first comes after the load began to rise, and from the standby it has NaN.
# Right: inconclusive.
name: load-ramp-before-a-standby-with-nan
warmup: 500ms
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body={"mean": 4.5}']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body={"mean": NaN}']}
traffic:
  rate: [2/s, {at: 0s, rate: 60/s, over: 500ms}]
  slow: 3s
  requests: [{path: /role, weight: 4}, {path: /items}]
faults: [{at: 2s, kill: blue}]
expect: {failed_requests: at most 2}
