# A page that lay open goes blank for good when its poll fails.
# Right: fail.
name: look-beside-an-open-page-that-goes-blank
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const pick = at(0, '/api/health').then(() => 0, () => 1);"
      - "ask('/api/providers').then(() => show('Done'));"
      - "setInterval(async () => at(await pick, '/api/raft/status')"
      - ".catch(() => document.body.replaceChildren()), 2000);"
client: {page: {see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
