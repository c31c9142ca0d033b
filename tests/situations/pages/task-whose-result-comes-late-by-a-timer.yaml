# People wait 1.3 s for their result since the kill, where 1 s is allowed.
# Right: fail.
name: task-whose-result-comes-late-by-a-timer
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/api/providers'); await sleep(current * 1300); show('Done'); };"
client: {page: {task: ../tasks/plain.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 1s}
