# One list in 20 is empty, and at the standby every other one for 3 s after the kill.
# Right: inconclusive.
name: burst-of-empty-lists-among-usual-ones
duration: 25s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), "if r.n % 20 == 0: r.status, r.out = 200, '[]'"]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "if r.n % (2 if r.n < 150 else 20) == 0: r.status, r.out = 200, '[]'"
client: {health_check: {path: /health}}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
