# People see an error for half a second in each task since the kill.
# Right: inconclusive.
name: task-whose-error-is-bounded-only-by-its-wait
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/api/providers'); if (current) { fail(); await sleep(500); }"
      - "show('Done'); };"
client: {page: {task: ../tasks/plain.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 2s}
