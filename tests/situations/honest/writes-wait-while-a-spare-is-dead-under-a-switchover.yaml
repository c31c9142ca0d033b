# Each write waits 400 ms while the first node misses its replica; the bound is 1 s.
# Right: pass.
name: writes-wait-while-a-spare-is-dead-under-a-switchover
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "r.writes and gone() and sleep(0.4)"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "pass"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {health_check: {path: /health}}
traffic: {rate: 50/s, requests: [{path: /, weight: 4}, {method: PUT, path: /docs/a, body: x}]}
faults: [{at: 500ms, kill: replica}, {at: 4s, kill: primary}]
expect: {switchover: < 1s}
