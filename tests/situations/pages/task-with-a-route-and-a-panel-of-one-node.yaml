# A panel stays empty since the kill, in a task that routes all requests.
# Right: inconclusive.
name: task-with-a-route-and-a-panel-of-one-node
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await at(0, '/api/raft/status').catch(() => {}); await ask('/api/providers');"
      - "show('Done'); };"
client: {page: {task: ../tasks/routed.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
