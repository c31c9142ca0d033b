# Each caller waits 1.2 s while the replica is dead, which comes at 40 ms, after one request.
# Right: fail.
name: reads-wait-for-a-replica-that-dies-after-one-request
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
faults: [{at: 40ms, for: 3s, kill: backup}, {at: 4500ms, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
