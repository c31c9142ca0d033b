# The page throws the token away when a node fails, so that people have to log in at their next click.
# Right: fail.
name: session-is-dropped-at-the-failover
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { if (!localStorage.token) throw 1;"
      - "await at(0, '/api/providers').catch(() => (delete localStorage.token, at(1, '/api/providers')));"
      - "show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms, session: ../tasks/session.json}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
