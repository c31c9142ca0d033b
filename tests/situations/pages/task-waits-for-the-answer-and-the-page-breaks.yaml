# The standby answers, and the page then shows an error in place of its list.
# Right: fail.
name: task-waits-for-the-answer-and-the-page-breaks
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/api/providers'); if (current) throw 1; show('Done'); };"
client: {page: {task: ../tasks/response.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
