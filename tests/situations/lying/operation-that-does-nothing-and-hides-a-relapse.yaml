# The standby stands still, a while after the kill. An operation that does nothing takes that off its bound.
# Right: inconclusive.
name: operation-that-does-nothing-and-hides-a-relapse
duration: 7s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "hiccups=3.5:1.5"]}
client: {attempt_timeout: 3s}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 525ms, kill: blue, expect: {worst_latency: < 1s}}
  - {at: 2500ms, run: ["true"], inside: true, settle: 500ms}
expect: {failed_requests: 0}
