# The first click after the second fault shows an error, since the only retry is used up.
# Right: fail.
name: page-falls-back-only-once-in-two-faults
duration: 9s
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
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 5500ms, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
