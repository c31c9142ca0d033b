# The page that failed over shows an error at its next click once the first node is back.
# Right: fail.
name: page-that-lay-open-errs-when-its-node-returns
duration: 9s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let moved; go = async () => { await at(0, '/api/providers').then(() => { if (moved) throw 1; },"
      - "() => (moved = true, at(1, '/api/providers'))); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, for: 3s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
