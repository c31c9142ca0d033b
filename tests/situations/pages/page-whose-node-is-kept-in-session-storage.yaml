# Who came before the kill has the dead node in storage, and gets errors for good.
# Right: fail.
name: page-whose-node-is-kept-in-session-storage
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const pick = () => at(0, '/api/health').then(() => 0, () => 1);"
      - "go = async () => { await at(sessionStorage.node ??= await pick(), '/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
