# A page that lay open before the kill says Done from its own fallback, without any data.
# Right: fail.
name: page-that-lay-open-shows-old-results
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const home = await at(0, '/api/health').then(() => 0, () => 1);"
      - "go = async () => { await at(home, '/api/providers').catch(() => {}); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
