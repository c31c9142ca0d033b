# The first write is refused and dropped since the kill; the second, to the same path, fails over.
# Right: inconclusive.
name: task-drops-the-first-of-two-writes
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const order = {method: 'POST', body: JSON.stringify({page: location.pathname})};"
      - "go = async () => { await ask('/api/providers');"
      - "await (location.pathname == '/' ? at(0, '/api/reservations', order).catch(() => 0)"
      - ": ask('/api/reservations', order)); show('Done'); };"
client: {page: {task: ../tasks/twice-quickly.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
