# People see an error for a second in the first step, which the second step takes away.
# Right: fail.
name: task-error-in-its-first-step-only
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let n = 0;"
      - "go = async () => { await ask('/api/providers'); if (n++) return show('Done');"
      - "if (current) { fail(); await sleep(1000); } show('Step'); };"
client: {page: {task: ../tasks/two-steps.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
