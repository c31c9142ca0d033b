# The browser asks the standby whether what it has cached still holds, and is told so by a 304.
# Right: pass.
name: page-sound-cache-asks-again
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
        r.adds += 'Access-Control-Allow-Headers: *\r\nETag: "one"\r\nCache-Control: no-cache\r\n'
        if "If-None-Match" in r.headers: r.status, r.out = 304, ""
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
