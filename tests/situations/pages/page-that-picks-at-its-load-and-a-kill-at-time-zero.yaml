# A page that lay open before the kill at 0 s never leaves the dead node.
# Right: fail.
name: page-that-picks-at-its-load-and-a-kill-at-time-zero
duration: 5s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const home = await at(0, '/api/health').then(() => 0, () => 1);"
      - "go = async () => { await at(home, '/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 2s, page_well: 100%}
