# A page that lay open keeps to the second node, whose kill waits for the first to be back.
# Right: fail.
name: page-that-lay-open-under-a-fault-that-waits
duration: 10s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const home = await at(1, '/api/health').then(() => 1, () => 0);"
      - "go = async () => { await at(home, '/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, for: 2s, kill: primary}, {after: kill-1, when: back, kill: backup-1}]
expect: {page_well: 100%, page_wait: < 2s}
