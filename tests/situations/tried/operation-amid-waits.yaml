# An idle operation begins while callers wait at a frozen node.
# Right: fail.
name: operation-amid-waits
duration: 4s
nodes:
  - {name: a, port: 8080}
  - {name: b, port: 8081}
faults:
  - {at: 1s, pause: a, expect: {worst_latency: 700ms}}
  - {at: 1100ms, run: ["true"], inside: true, settle: 500ms}
