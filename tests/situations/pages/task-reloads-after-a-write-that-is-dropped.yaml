# The page says Saved before its write, which knows one node, is refused.
# Right: inconclusive.
name: task-reloads-after-a-write-that-is-dropped
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => {"
      - "at(0, '/api/reservations', {method: 'POST', body: '{}'}).catch(() => 0);"
      - "await sleep(50); show('Saved'); };"
      - "await ask('/api/providers'); side('Done');"
client: {page: {task: ../tasks/reloads.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
