# A panel is empty while the first node misses its replica.
# Right: inconclusive.
name: page-panel-is-empty-while-a-spare-is-dead
duration: 9s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "if r.path == '/panel' and gone(): r.status, r.out = 200, '[]'"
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
      - "go = async () => { await ask('/panel'); await ask('/items'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 500ms, kill: replica}, {at: 5s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
