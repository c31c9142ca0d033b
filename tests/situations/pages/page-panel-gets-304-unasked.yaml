# The standby says 304 to a call that had no condition, and the panel stays empty.
# Right: inconclusive.
name: page-panel-gets-304-unasked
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
        if "panel" in r.path: r.status, r.out = 304, ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await ask('/items'); side(await at(current, '/panel').catch(() => '')); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
