# The cookie of the session names the dead node, and people get errors.
# Right: fail.
name: session-ties-people-to-the-dead-node
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await at(document.cookie[5] ?? 1, '/api/providers'); show('Done'); };"
client: {page: {task: ../tasks/plain.mjs, not: role=alert, every: 300ms, session: ../tasks/session.json}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
