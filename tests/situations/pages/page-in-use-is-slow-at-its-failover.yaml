# People whose page was in use before the kill wait for 3 s at their next click.
# Right: fail.
name: page-in-use-is-slow-at-its-failover
duration: 9s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let used = false;"
      - "go = async () => { await at(0, '/api/providers').catch(async () => { await sleep(used * 3000);"
      - "return at(1, '/api/providers'); }); used = true; show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
