# For 3 s each caller waits 1.2 s before any fault.
# Right: inconclusive.
name: reads-wait-before-the-kill-without-a-backdrop
duration: 8s
nodes:
  - {name: primary, command: [../scripted, $(address), $(port), "if 40 < r.n < 100: sleep(1.2)"]}
  - {name: backup, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 5500ms, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
