# A panel that came in chunks, and that the page reads as a blob, is empty at the standby.
# Right: inconclusive.
name: page-panel-as-a-blob-of-chunks-is-empty
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.wfile.write(b"HTTP/1.1 200 OK\r\nAccess-Control-Allow-Origin: *\r\nConnection: close\r\n"
                      b"Transfer-Encoding: chunked\r\n\r\n100\r\n" + b"x" * 256 + b"\r\n0\r\n\r\n")
        r.status = 0
  - {name: backup, port: 8081, command: [../server, $(address), $(port), body=, type=text/plain]}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const blob = n => fetch(N[n] + '/panel').then(answer => answer.blob());
        go = async () => { side((await blob(0).catch(() => blob(1))).size); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
