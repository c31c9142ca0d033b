# The new version gets slower with each answer, after a turn that kept worst_latency.
# Right: inconclusive.
name: upgrade-new-version-tires
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 1500ms,
     to: {command: [../server, "$(address)", "$(port)", dozes=3]}}
expect: {worst_latency: < 200ms, failed_requests: 0}
