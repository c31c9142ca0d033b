# A node is back and sends callers to its login page, before it has answered bascule itself.
# Right: pass.
name: redirect-to-itself-by-a-node-that-is-just-back
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", status=302, location=/login, snubs=0.4]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=302, location=/login]}
client: {health_check: {path: /health, interval: 50ms}, eject_for: 100ms}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items, right: 302}]}
faults: [{at: 1s, for: 2s, kill: blue}]
expect: {switchover: < 1s, failed_requests: at most 3}
