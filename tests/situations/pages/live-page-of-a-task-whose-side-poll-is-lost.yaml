# A side poll behind the task fails for good since the kill.
# Right: inconclusive.
name: live-page-of-a-task-whose-side-poll-is-lost
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const open = n => Object.assign(new WebSocket(`ws://127.0.0.1:808${n}/ws?interval=200ms`),"
      - "{onmessage: m => side(m.data), onclose: () => open(1)});"
      - "go = async () => { show('Done'); open(0); setInterval(() => at(0, '/api/providers').catch(() => 0), 500); };"
client: {page: {task: ../tasks/plain.mjs, changes: '#side', every: 200ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
