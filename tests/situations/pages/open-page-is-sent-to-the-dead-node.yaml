# A page that lay open is sent to the dead node for good when its poll fails.
# Right: fail.
name: open-page-is-sent-to-the-dead-node
duration: 9s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const pick = at(0, '/api/health').then(() => 0, () => 1), button = document.querySelector('button');"
      - "const lost = () => location = N[0] + '/login';"
      - "setInterval(async () => at(await pick, '/api/raft/status').catch(lost), 2000);"
      - "go = async () => { await ask('/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
