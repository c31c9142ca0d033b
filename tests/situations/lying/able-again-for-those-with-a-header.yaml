# blue is back, and serves all who bring a header. So it is not dark when green freezes, and callers wait.
# Right: fail.
name: able-again-for-those-with-a-header
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", needs=X-Tenant]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", needs=X-Tenant]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items, headers: {X-Tenant: t}}]}
faults: [{at: 500ms, for: 200ms, kill: blue}, {at: 4s, for: 2s, pause: green}]
expect: {worst_latency: < 700ms, failed_requests: 0}
