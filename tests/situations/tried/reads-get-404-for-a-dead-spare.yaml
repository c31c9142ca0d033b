# Callers get 404 while the first node misses its replica.
# Right: inconclusive.
name: reads-get-404-for-a-dead-spare
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "if gone(): r.status = 404"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "pass"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {health_check: {path: /health}}
traffic: {rate: 50/s}
faults: [{at: 500ms, kill: replica}, {at: 4s, kill: primary}]
expect: {switchover: < 1s}
