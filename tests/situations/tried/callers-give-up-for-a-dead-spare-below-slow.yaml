# A third of the callers give up while the first node misses its replica.
# Right: inconclusive.
name: callers-give-up-for-a-dead-spare-below-slow
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "gone() and sleep(0.4)"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "pass"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {health_check: {path: /health}}
traffic: {rate: 50/s, cancel: {ratio: 30%, after: 200ms}}
faults: [{at: 500ms, kill: replica}, {at: 4s, kill: primary}]
expect: {switchover: < 1s}
