# A caller opens a second connection because the first is busy. That is no sign of the operation.
# Right: inconclusive.
name: operation-that-does-nothing-while-callers-overlap
duration: 7500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "hiccups=4:1.5", dozes=45]}
client: {attempt_timeout: 3s}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults:
  - {at: 525ms, kill: blue, expect: {worst_latency: < 1s}}
  - {at: 2500ms, run: ["true"], inside: true, settle: 500ms}
expect: {failed_requests: 0}
