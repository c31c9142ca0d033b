# A spare with a bound of its own is killed during an idle operation.
# Right: inconclusive.
name: spare-within-operation
duration: 4s
nodes:
  - {name: a, port: 8080}
  - {name: b, port: 8081}
faults:
  - {at: 800ms, run: ["true"], inside: true, settle: 500ms}
  - {at: 1s, kill: b, expect: {outage: 500ms}}
