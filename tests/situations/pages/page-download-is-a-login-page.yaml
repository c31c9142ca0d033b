# The standby answers the download of CSV with a login page, which is saved as the file.
# Right: fail.
name: page-download-is-a-login-page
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
        if "export" in r.path: r.status, r.type, r.out = 200, "text/csv", "a,1\n" * 20
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "export" in r.path: r.adds += "Content-Disposition: attachment\r\n"
        if "export" in r.path: r.status, r.type, r.out = 200, "text/html", "<h1>Please log in</h1>"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await ask('/items'); location = N[current] + '/export'; show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
