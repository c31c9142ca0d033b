# After an idle operation callers fail to the end, within their budget.
# Right: inconclusive.
name: dead-for-good-after-operation
duration: 4s
nodes:
  - {name: a, port: 8080}
  - {name: b, port: 8081}
client: {profile: none}
faults:
  - {at: 500ms, run: ["true"], inside: true, settle: 500ms}
  - {at: 2s, kill: a}
expect: {downtime: 3s}
