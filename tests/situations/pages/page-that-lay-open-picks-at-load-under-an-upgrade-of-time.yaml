# A page that lay open keeps to its node through each phase of a flap.
# Right: fail.
name: page-that-lay-open-picks-at-load-under-an-upgrade-of-time
duration: 9s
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
faults: [{at: 1s, for: 6s, flap: primary, every: 3s, down: 1500ms}]
expect: {page_well: 100%, page_wait: < 2s}
