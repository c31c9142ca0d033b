# On a cold start all callers are served by the standby.
# Right: pass.
name: cold-start-sound-standby
duration: 4s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items}]
faults: [{at: 0s, kill: a}]
expect: {failed_requests: at most 1}
