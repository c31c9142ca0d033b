# For 7 s people wait 1.6 s at each click, since the first node misses its replica.
# Right: inconclusive.
name: page-waits-below-slow-for-a-dead-spare-under-switchover
duration: 11s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "import socket; socket.socket().connect_ex(('127.0.0.1', 8082)) and sleep(1.6)"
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
faults: [{at: 1s, kill: replica}, {at: 8s, kill: primary}]
expect: {switchover: < 500ms, page_well: 100%}
