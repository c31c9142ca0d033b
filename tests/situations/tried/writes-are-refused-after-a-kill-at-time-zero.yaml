# The standby says 403 to each write, from the kill at time 0 on.
# Right: inconclusive.
name: writes-are-refused-after-a-kill-at-time-zero
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        pass
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if r.writes: r.status = 403
traffic: {rate: 20/s, requests: [{path: /, weight: 3}, {method: POST, path: /docs, body: {}}]}
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
