# The standby gives no byte for a report, and people save an empty file.
# Right: fail.
name: page-report-saved-from-a-blob-is-empty
duration: 10s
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
          await ask('/items');
          const href = URL.createObjectURL(await (await fetch(N[current] + '/panel')).blob());
          Object.assign(document.createElement('a'), {href, download: 'report'}).click(); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 8s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
