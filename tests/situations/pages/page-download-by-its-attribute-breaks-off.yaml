# The standby breaks the download off halfway, and people get no file.
# Right: fail.
name: page-download-by-its-attribute-breaks-off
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
        if "export" in r.path:
          r.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Disposition: attachment\r\nContent-Length: 54\r\n\r\n" + b"a" * 30)
          r.status = 0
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
