# The panel, whose first call React always aborts, stays with the dead primary.
# Right: inconclusive.
name: page-strict-mode-panel-knows-one-node
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          const first = new AbortController();
          at(0, '/panel', {signal: first.signal}).catch(() => {}); first.abort();
          side(await at(0, '/panel').then(JSON.stringify, () => '')); await ask('/items'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
