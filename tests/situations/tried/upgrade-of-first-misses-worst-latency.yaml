# Since the upgrade each caller waits 400 ms, where worst_latency allows 200 ms.
# Right: inconclusive.
name: upgrade-of-first-misses-worst-latency
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 1500ms,
     to: {command: [../server, "$(address)", "$(port)", cold=0.4]}}
expect: {worst_latency: < 200ms, failed_requests: 0}
