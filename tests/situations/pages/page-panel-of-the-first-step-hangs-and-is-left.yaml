# The panel of the first step hangs at the frozen primary, and people go on to the next step without it.
# Right: inconclusive.
name: page-panel-of-the-first-step-hangs-and-is-left
duration: 9s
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
        if (location.search) { await ask('/items'); show('Done'); }
        else fetch(N[0] + '/panel').then(answer => answer.text()).then(side);
        go = async () => { location = '/?next'; };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
