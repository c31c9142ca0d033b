# People wait 2.5 s at each click from the return of the replica until the kill.
# Right: inconclusive.
name: page-waits-for-good-since-a-spare-came-back
duration: 14s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "if gone(): memory['missed'] = 1"
      - "back = lambda: 'missed' in memory and not gone()"
      - "back() and sleep(2.5)"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "pass"
  - {name: replica, command: [../scripted, $(address), $(port)]}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/items', {signal: null}); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 500ms, for: 1500ms, kill: replica}, {at: 10s, kill: primary}]
expect: {worst_latency: < 2s}
