# Newcomers get an error since the kill, as the settings come from one node and are kept in sessionStorage.
# Right: fail.
name: task-keeps-its-settings-in-session-storage
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { sessionStorage.settings ??= await at(0, '/api/raft/status');"
      - "await ask('/api/providers'); show('Done'); };"
client: {page: {task: ../tasks/plain.mjs, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
