# The first page raises an alert since the kill, and the task goes on to the next at once.
# Right: fail.
name: task-leaves-an-alert-behind
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/api/providers');"
      - "if (current && location.pathname == '/') alert('It failed.'); show('Done'); };"
client: {page: {task: ../tasks/twice-quickly.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
