# After the kill a page works for three clicks, and every later one shows an error.
# Right: fail.
name: page-uses-up-three-retries-that-it-never-resets
duration: 9s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let retries = 0;"
      - "go = async () => { await at(0, '/api/providers').catch(error => {"
      - "if (++retries > 3) throw error;"
      - "return at(1, '/api/providers'); }); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
