# The standby serves well after the kill, and an operation changes nothing.
# Right: pass.
name: operation-that-does-nothing-after-a-kill
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {attempt_timeout: 3s}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 525ms, kill: blue, expect: {worst_latency: < 1s}}
  - {at: 2500ms, run: ["true"], inside: true, settle: 500ms}
expect: {failed_requests: 0}
