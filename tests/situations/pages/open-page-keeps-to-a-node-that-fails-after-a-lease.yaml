# A page that lay open keeps to its node, and gets 503 from 2.5 s after that has lost its database.
# Right: inconclusive.
name: open-page-keeps-to-a-node-that-fails-after-a-lease
duration: 11s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - gone = not r.ask('127.0.0.1:8082')
      - r.status, r.out, r.adds = 200, ITEMS, 'Access-Control-Allow-Origin:*\r\n'
      - late = gone and time.monotonic() - memory.setdefault('since', time.monotonic()) > 2.5
      - "if late or gone and r.path == '/ready': r.status = 503"
      - print(r.path, r.status, late, flush=True)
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
