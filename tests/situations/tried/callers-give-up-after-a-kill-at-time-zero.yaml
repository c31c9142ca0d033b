# A third of the callers give up at the slow standby, from the kill at time 0 on.
# Right: inconclusive.
name: callers-give-up-after-a-kill-at-time-zero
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
        sleep(0.3)
traffic: {rate: 20/s, cancel: {ratio: 33%, after: 200ms}, requests: [{path: /}]}
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
