# Each caller waits 1.2 s while the replica is dead, where no slow one is allowed.
# Right: inconclusive.
name: reads-wait-for-a-replica-at-time-zero-under-slow-requests
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if not r.ask("127.0.0.1:8081"): sleep(1.2)
        r.status = None
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        pass
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, for: 3s, kill: backup}, {at: 4500ms, kill: primary}]
expect: {slow_requests: 0, failed_requests: 0}
