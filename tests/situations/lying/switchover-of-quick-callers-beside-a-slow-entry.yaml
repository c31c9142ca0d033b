# One entry always takes 1.5 s. Callers of a quick one wait for 1.8 s at a frozen node, which is not slow.
# Right: inconclusive.
name: switchover-of-quick-callers-beside-a-slow-entry
duration: 7s
warmup: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin, attempt_timeout: 1800ms, request_deadline: 9s, health_check: none}
traffic: {rate: 40/s, slow: 4s, requests: [{path: /items, weight: 14}, {path: "/long?for=1.5"}]}
faults: [{at: 2500ms, pause: blue}]
expect: {switchover: < 500ms}
