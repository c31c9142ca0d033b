# A page that failed over to the standby shows errors once that dies, though the first is back.
# Right: fail.
name: page-never-leaves-the-standby-after-the-return
duration: 9s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await at(current, '/api/providers').catch(() => at(current = 1, '/api/providers'));"
      - "show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 5500ms, kill: backup-1}]
expect: {page_well: 100%, page_wait: < 2s}
