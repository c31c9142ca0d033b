# At the failover the page loads itself anew, and what people had typed and clicked is gone.
# Right: fail.
name: page-reloads-itself-at-its-failover
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const home = await at(0, '/api/health').then(() => 0, () => 1);"
      - "go = async () => { await at(home, '/api/providers').then(() => show('Done'), () => location.reload()); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
