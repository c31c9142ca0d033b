# For 3 s each caller waits 1.2 s, while all nodes are 10 ms away.
# Right: fail.
name: reads-wait-under-a-slight-delay-of-all-nodes
duration: 8s
nodes:
  - {name: primary, command: [../scripted, $(address), $(port), "if 40 < r.n < 100: sleep(1.2)"]}
  - {name: backup, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 5500ms, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
