# The task returns, but what the scenario wants to see no longer appears since the kill.
# Right: fail.
name: task-with-a-see-that-never-comes
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/api/providers'); side(current ? '' : 'Total'); show('Done'); };"
client: {page: {task: ../tasks/plain.mjs, not: role=alert, every: 300ms, see: Total}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
