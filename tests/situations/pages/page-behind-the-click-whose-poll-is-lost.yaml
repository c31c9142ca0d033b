# The page behind the click shows an error for good since the kill, as its poll keeps to the dead node.
# Right: fail.
name: page-behind-the-click-whose-poll-is-lost
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const pick = at(0, '/api/health').then(() => 0, () => 1);"
      - "const poll = () => setInterval(async () => at(await pick, '/api/raft/status').catch(fail), 2000);"
      - "go = async () => { await ask('/api/providers'); show('Done'); poll(); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
