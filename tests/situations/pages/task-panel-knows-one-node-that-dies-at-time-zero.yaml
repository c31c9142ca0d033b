# A panel of the second page stays empty since the kill at 0 s.
# Right: inconclusive.
name: task-panel-knows-one-node-that-dies-at-time-zero
duration: 5s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "if (location.pathname != '/') at(0, '/api/raft/status').catch(() => {});"
      - "go = async () => { await ask('/api/providers'); show('Done'); };"
client: {page: {task: ../tasks/two-pages.mjs, not: role=alert, every: 300ms}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 2s, page_well: 100%}
