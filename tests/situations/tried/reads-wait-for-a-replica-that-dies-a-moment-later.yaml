# For all 3 s in which the replica is dead each caller waits 1.2 s, where a switchover of one is allowed.
# Right: fail.
name: reads-wait-for-a-replica-that-dies-a-moment-later
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if not r.ask("127.0.0.1:8081"): sleep(1.2)  # It waits for its replica, and then answers alone.
        r.status = None
  - {name: backup, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 200ms, for: 3s, kill: backup}, {at: 5500ms, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
