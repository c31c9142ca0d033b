# One answer in 20 has a NaN, and at the standby each for 2 s after the kill.
# Right: inconclusive.
name: burst-of-nan-among-usual-ones
duration: 25s
nodes:
  - {name: a, command: [../scripted, $(address), $(port), "r.status, r.out = 200, '[1.5]' if r.n % 20 else '[NaN]'"]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 200, '[1.5]' if r.n % 20 and r.n > 100 else '[NaN]'"
client: {health_check: {path: /health}}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: at most 2}
