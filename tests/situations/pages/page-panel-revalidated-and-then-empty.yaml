# The panel came from the cache after a 304, and the standby gives an empty list.
# Right: inconclusive.
name: page-panel-revalidated-and-then-empty
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        r.adds += 'ETag: "a"\r\nCache-Control: no-cache\r\n'
        if "panel" in r.path and r.headers["If-None-Match"]: r.status, r.out = 304, ""
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "panel" in r.path: r.status, r.out = 200, "[]"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items'); side(await at(current, '/panel').catch(() => '')); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
