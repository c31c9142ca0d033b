# The link of the download leads to the frozen primary, and people get no file.
# Right: fail.
name: page-download-hangs-at-the-frozen-node
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "export" in r.path: r.adds += "Content-Disposition: attachment\r\n"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "export" in r.path: r.adds += "Content-Disposition: attachment\r\n"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await ask('/items'); location = N[0] + '/export'; show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
