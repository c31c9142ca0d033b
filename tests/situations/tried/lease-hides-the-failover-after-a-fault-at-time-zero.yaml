# Callers wait for 3 s after a lease, which looks like a relapse of the delay at time 0.
# Right: inconclusive.
name: lease-hides-the-failover-after-a-fault-at-time-zero
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if 55 < r.n < 100: sleep(1.2)
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        pass
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, delay: primary, by: 200ms}]
expect: {switchover: < 1s, relapses: 1, failed_requests: 0}
