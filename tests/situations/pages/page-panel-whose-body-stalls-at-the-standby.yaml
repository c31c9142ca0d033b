# The standby sends a panel only the head of its answer, and it never fills.
# Right: inconclusive.
name: page-panel-whose-body-stalls-at-the-standby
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
        if "panel" in r.path:
          r.wfile.write(f"HTTP/1.1 200 OK\r\n{r.adds}Content-Length: 9\r\n\r\n".encode()); sleep(30)
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items');
          fetch(N[current] + '/panel').then(answer => answer.text()).then(side); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
