# The queue of the standby grows for good from the kill at time 0 on.
# Right: inconclusive.
name: queue-grows-after-a-kill-at-time-zero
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
        sleep(r.n * 0.003)
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
