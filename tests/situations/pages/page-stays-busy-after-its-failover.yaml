# After the click that failed over, the button of that page does nothing any more.
# Right: fail.
name: page-stays-busy-after-its-failover
duration: 10s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let busy = false;"
      - "go = async () => { if (busy) return; busy = true;"
      - "try { await at(0, '/api/providers'); busy = false; } catch { await at(1, '/api/providers'); }"
      - "show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
