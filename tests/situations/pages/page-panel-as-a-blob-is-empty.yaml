# The standby gives no byte for a report that the page reads as a blob.
# Right: inconclusive.
name: page-panel-as-a-blob-is-empty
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
        if "panel" in r.path: r.status, r.out = 200, ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items'); side((await (await fetch(N[current] + '/panel')).blob()).size); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
