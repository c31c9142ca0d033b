# Answers take 200 ms, and 1.4 s for all 3 s from 150 ms on in which the replica is dead.
# Right: fail.
name: reads-wait-for-a-replica-that-dies-before-the-first-answer
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if not r.ask("127.0.0.1:8081"): sleep(1.2)  # It waits for its replica, and then answers alone.
        r.status = sleep(0.2)
  - {name: backup, command: [../scripted, $(address), $(port)]}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 150ms, for: 3s, kill: backup}, {at: 5500ms, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
