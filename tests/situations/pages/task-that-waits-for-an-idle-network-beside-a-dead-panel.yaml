# A panel stays empty since the kill.
# Right: inconclusive.
name: task-that-waits-for-an-idle-network-beside-a-dead-panel
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "at(0, '/api/raft/status').catch(() => 0);"
      - "go = async () => { await ask('/api/providers'); show('Done'); };"
client: {page: {task: ../tasks/idle.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
