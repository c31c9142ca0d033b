# Each caller waits 1.2 s while the replica is dead from 2 s on, and all nodes are 10 ms away from time 0.
# Right: fail.
name: reads-wait-for-a-replica-behind-a-backdrop-of-all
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
  - {at: 0s, delay: all, by: 10ms}
  - {at: 2s, for: 3s, kill: backup}
  - {at: 7500ms, kill: primary}
expect: {switchover: < 1s, failed_requests: 0}
