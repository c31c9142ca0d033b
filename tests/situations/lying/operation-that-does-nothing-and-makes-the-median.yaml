# The standby stands still when it takes over. An operation that does nothing has the better figure.
# Right: inconclusive.
name: operation-that-does-nothing-and-makes-the-median
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "hiccups=0.1:1.5"]}
client: {attempt_timeout: 3s}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 525ms, kill: blue}
  - {at: 4500ms, run: ["true"], inside: true, settle: 500ms}
expect: {failed_requests: 0, worst_latency.p50: < 1s}
