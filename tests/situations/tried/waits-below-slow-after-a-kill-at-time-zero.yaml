# Each caller waits 1.5 s for good after the kill at time 0, where a switchover of one is allowed.
# Right: fail.
name: waits-below-slow-after-a-kill-at-time-zero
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
        sleep(1.2)
traffic: {rate: 20/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
