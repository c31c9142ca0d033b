# A page that lay open keeps to its node, and shows errors while that has lost its database.
# Right: fail.
name: open-page-keeps-to-a-node-that-fails-at-once
duration: 11s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "if gone() and time.monotonic() - memory.setdefault('t', time.monotonic()) > -1: r.status = 503"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - r.adds = 'Access-Control-Allow-Origin:*\r\n'
      - "pass"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const pick = at(0, '/ready').then(() => 0, () => 1);"
      - "go = async () => { await at(await pick, '/items'); show('Done'); };"
  - {name: database, port: 8082, command: [../scripted, $(address), $(port)]}
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, for: 6s, kill: database}]
expect: {page_well: 100%, page_wait: < 2s}
