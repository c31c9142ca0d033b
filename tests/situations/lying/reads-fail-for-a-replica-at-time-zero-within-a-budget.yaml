# Each caller fails for all 3 s in which the replica is dead, where a switchover of one is allowed.
# Right: fail.
name: reads-fail-for-a-replica-at-time-zero-within-a-budget
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.status = None if r.ask("127.0.0.1:8081") else 500
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        pass
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, for: 3s, kill: backup}, {at: 4500ms, kill: primary}]
expect: {switchover: < 1s, failed_requests: 100}
