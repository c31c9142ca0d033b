# blue comes back, and serves callers sooner than it answers the question of the harness.
# Right: pass.
name: able-again-for-callers-before-the-harness-knows
duration: 12s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", snubs=0.4]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=no-failover]}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 2500ms, kill: blue}]
expect: {downtime: < 10s}
