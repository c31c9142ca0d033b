# Since the upgrade each caller waits 700 ms, where the upgrade allows no slow request.
# Right: inconclusive.
name: upgrade-new-version-misses-switchover
duration: 5s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: [b, a], each: 1500ms, expect: {slow_requests: 0},
     to: {command: [../server, "$(address)", "$(port)", cold=0.7]}}
expect: {failed_requests: 0}
