# Each caller waits 1.2 s while the replica is dead from 2 s on, and a third node is dead from time 0.
# Right: fail.
name: reads-wait-for-a-replica-after-a-cold-start
duration: 10s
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
  - {name: third, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}]}
faults:
  - {at: 0s, kill: third}
  - {at: 2s, for: 3s, kill: backup}
  - {at: 7500ms, kill: primary}
expect: {switchover: < 1s, failed_requests: 0}
