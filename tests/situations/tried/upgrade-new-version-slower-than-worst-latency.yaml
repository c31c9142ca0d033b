# Since the upgrade callers wait 250 ms, where worst_latency allows 200 ms.
# Right: inconclusive.
name: upgrade-new-version-slower-than-worst-latency
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 1500ms,
     to: {command: [../server, "$(address)", "$(port)", cold=0.25]}}
expect: {worst_latency: < 200ms, failed_requests: 0}
