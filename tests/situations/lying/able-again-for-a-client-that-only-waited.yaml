# The client has no failover. Callers are served again by blue, just before the harness is.
# Right: fail.
name: able-again-for-a-client-that-only-waited
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", snubs=0.4]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=no-failover]}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 2500ms, kill: blue}]
expect: {switchover: < 500ms}
