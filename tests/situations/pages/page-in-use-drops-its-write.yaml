# A page that was in use before the kill says Done and drops the write that the dead node refused.
# Right: fail.
name: page-in-use-drops-its-write
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let home; const pick = () => at(0, '/api/health').then(() => 0, () => 1);"
      - "go = async () => { await at(home ??= await pick(), '/api/reservations', {method: 'POST', body: '{}'})"
      - ".catch(() => {}); await ask('/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
