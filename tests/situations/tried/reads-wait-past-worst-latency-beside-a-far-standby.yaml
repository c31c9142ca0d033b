# For 3 s each caller waits 1.2 s, where one second is allowed, while the standby is 10 ms away.
# Right: inconclusive.
name: reads-wait-past-worst-latency-beside-a-far-standby
duration: 8s
nodes:
  - {name: primary, command: [../scripted, $(address), $(port), "if 40 < r.n < 100: sleep(1.2)"]}
  - {name: backup, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, delay: backup, by: 10ms}, {at: 5500ms, kill: primary}]
expect: {worst_latency: < 1s, slow_requests: 0, failed_requests: 0}
