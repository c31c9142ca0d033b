# The call of the last click hangs at the frozen node for 3 s, after the task has returned.
# Right: inconclusive.
name: task-ends-with-its-click-and-the-call-hangs
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "await Promise.any([0, 1].map(n => at(n, '/api/raft/status')));"
      - "go = async () => { await fetch(N[0] + '/api/providers', {signal: AbortSignal.timeout(3000)})"
      - ".catch(() => at(1, '/api/providers')); show('Done'); };"
client: {page: {task: ../tasks/recorded.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, pause: primary}]
expect: {page_well: 100%, page_wait: < 2s}
