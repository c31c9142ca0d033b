# The second step knows one node, and shows an error since the kill.
# Right: fail.
name: task-of-three-tabs-whose-second-step-knows-one-node
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let n = 0;"
      - "go = async () => { await (n ? at(0, '/api/providers') : ask('/api/raft/status'));"
      - "show(n++ ? 'Done' : 'Step'); };"
client: {page: {task: ../tasks/two-steps.mjs, not: role=alert, every: 300ms, tabs: 3}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 2s}
