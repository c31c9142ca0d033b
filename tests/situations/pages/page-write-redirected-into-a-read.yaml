# The standby sends each write to the leader by 302, so it arrives as a GET and is lost.
# Right: inconclusive.
name: page-write-redirected-into-a-read
duration: 7s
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
        r.status, r.adds = 302, f"{r.adds}Location: http://127.0.0.1:8082{r.path}\r\n"
  - name: third
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        print(r.command, r.path, flush=True)
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await ask('/orders', {method: 'POST', body: 'tea'}); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
