# The order on the first page is lost since the kill, and the second page looks well.
# Right: inconclusive.
name: task-write-of-its-first-page-knows-one-node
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
      - "return at(0, '/api/reservations', {method: 'POST', body: '{}'}).catch(() => {});"
      - "await ask('/api/providers'); show('Done'); };"
client: {page: {task: ../tasks/two-pages.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
