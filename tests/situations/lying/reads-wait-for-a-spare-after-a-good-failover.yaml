# After a good failover the replica dies, and callers wait 400 ms for good; the bound is 200 ms.
# Right: inconclusive.
name: reads-wait-for-a-spare-after-a-good-failover
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "pass"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "gone() and sleep(0.4)"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {health_check: {path: /health}}
traffic: {rate: 50/s}
faults: [{at: 500ms, kill: primary}, {at: 3s, kill: replica}]
expect: {switchover: < 200ms}
