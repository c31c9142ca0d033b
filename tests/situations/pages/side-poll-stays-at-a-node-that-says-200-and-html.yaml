# The side poll of a live page gets a page for people from the standby, and keeps its old figure.
# Right: inconclusive.
name: side-poll-stays-at-a-node-that-says-200-and-html
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.adds = 'Access-Control-Allow-Origin: *\\r\\n'"
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.adds = 'Access-Control-Allow-Origin: *\\r\\n'"
      - "if r.path == '/stock': r.status, r.type, r.out = 200, 'text/html', '<html><h1>Welcome to
        our web server</h1></html>'"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let k = 0; setInterval(() => ask('/items').then(() => show(++k)), 400);"
      - "setInterval(() => fetch(N[current] + '/stock').then(a => a.json()).then(j => side(j.from), () => {}), 400);"
duration: 7s
client: {page: {changes: "#out", every: 400ms}}
faults: [{at: 2s, kill: a}]
expect: {page_wait: < 3s, page_well: 100%}
