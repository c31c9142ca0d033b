# Each caller waits 1.2 s while the replica is dead, and one was slow just before.
# Right: fail.
name: reads-wait-for-a-replica-after-one-straggler
duration: 10s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if not r.ask("127.0.0.1:8081"): sleep(1.2)  # It waits for its replica, and then answers alone.
        if r.n == 295: sleep(0.6)
        r.status = None
  - {name: backup, command: [../scripted, $(address), $(port)]}
traffic: {rate: 100/s, requests: [{path: /}]}
faults:
  - {at: 2s, for: 3s, kill: backup}
  - {at: 7500ms, kill: primary}
expect: {switchover: < 1s, failed_requests: 0}
