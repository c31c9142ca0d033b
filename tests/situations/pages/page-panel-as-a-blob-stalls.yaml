# The standby stalls amid a report that the page reads as a blob.
# Right: inconclusive.
name: page-panel-as-a-blob-stalls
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
        if "panel" in r.path:
          r.wfile.write(f"HTTP/1.1 200 OK\r\n{r.adds}Content-Length: 54\r\n\r\nhalf".encode()); sleep(30)
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items');
          fetch(N[current] + '/panel').then(answer => answer.blob()).then(side);
          show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 8s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
