# The servers know no /api/health, and the scenario does not speak of checks: 404 says that they are alive.
# Right: pass.
name: checks-of-servers-that-know-none
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", health=404]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", health=404]}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
expect: {switchover: < 1s, failed_requests: == 0}
