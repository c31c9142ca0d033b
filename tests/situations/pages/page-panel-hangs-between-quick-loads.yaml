# The panel hangs at the frozen primary until the next load, which comes soon.
# Right: inconclusive.
name: page-panel-hangs-between-quick-loads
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
          fetch(N[0] + '/panel').then(r => r.text()).then(side); await ask('/items'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert, every: 100ms}}
faults: [{at: 1s, for: 6s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
