# After the kill the first click on a page works, and every later one shows an error.
# Right: fail.
name: page-of-three-tabs-falls-back-only-once
duration: 11s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let retried = false;"
      - "go = async () => { await at(0, '/api/providers').catch(error => {"
      - "if (retried) throw error;"
      - "retried = true; return at(1, '/api/providers'); }); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms, tabs: 3}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
