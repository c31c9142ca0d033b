# Each caller waits 1.2 s for all 3 s in which a service is dead.
# Right: fail.
name: reads-wait-for-a-service-that-dies-at-time-zero
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if not r.ask("127.0.0.1:6000"): sleep(1.2)
        r.status = None
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        pass
services: [{name: db, port: 6000, command: [../scripted, $(address), $(port)]}]
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 0s, for: 3s, kill: db}, {at: 4500ms, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
