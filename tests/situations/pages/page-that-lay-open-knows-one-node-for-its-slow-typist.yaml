# A page that lay open keeps to its node, under a fault of a path that only the click asks.
# Right: fail.
name: page-that-lay-open-knows-one-node-for-its-slow-typist
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const home = await at(0, '/api/providers').then(() => 0, () => 1);"
      - "go = async () => { await at(home, '/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, respond: primary, status: 503, path: /api/providers}]
expect: {page_well: 100%, page_wait: < 2s}
