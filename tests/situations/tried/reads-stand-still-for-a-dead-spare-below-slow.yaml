# Nobody is answered for 400 ms after the death of the replica; the bound on outage is 200 ms.
# Right: inconclusive.
name: reads-stand-still-for-a-dead-spare-below-slow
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
traffic: {rate: 50/s}
faults: [{at: 500ms, kill: replica}, {at: 4s, kill: primary}]
expect: {outage: < 200ms}
