# Nine callers fail over 2 s while the first node misses its replica, within the ratio.
# Right: inconclusive.
name: reads-fail-while-a-spare-is-dead-within-a-ratio
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "if gone() and r.n % 12 == 0 and 80 < r.n < 180: r.status = 500"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "pass"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {health_check: {path: /health}, failover_on: [connect, reset]}
traffic: {rate: 50/s}
faults: [{at: 500ms, kill: replica}, {at: 4s, kill: primary}]
expect: {switchover: < 1s, success_ratio: 95%}
