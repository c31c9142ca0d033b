# A page that lay open shows an error from the kill until its next click.
# Right: fail.
name: open-page-shows-an-error-that-its-click-takes-away
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const pick = at(0, '/api/health').then(() => 0, () => 1);"
      - "setInterval(async () => at(await pick, '/api/raft/status').catch(fail), 2000);"
      - "go = async () => { await ask('/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 2s, switchover: < 2s}
