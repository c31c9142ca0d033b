# The order on the first page hangs at the frozen node, and the second page looks well.
# Right: inconclusive.
name: task-write-of-its-first-page-hangs
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => {"
      - "if (location.pathname == '/')"
      - "return at(0, '/api/reservations', {method: 'POST', body: '{}'});"
      - "await ask('/api/providers'); show('Done'); };"
client: {page: {task: ../tasks/two-pages.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, pause: primary}]
expect: {page_well: 100%, page_wait: < 2s}
