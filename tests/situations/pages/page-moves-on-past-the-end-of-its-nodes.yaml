# After the click that failed over, the page asks an undefined address and shows errors for good.
# Right: fail.
name: page-moves-on-past-the-end-of-its-nodes
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let next = 0;"
      - "go = async () => { for (const last = next + 1; ; next++) {"
      - "try { await at(next, '/api/providers'); break; } catch (error) { if (next == last) throw error; } }"
      - "if (next) next++; show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
