# The standby redirects each write, which the page does not follow and takes for done.
# Right: inconclusive.
name: page-write-redirected-and-not-followed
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
        r.status, r.adds = 307, f"{r.adds}Location: http://127.0.0.1:8080{r.path}\r\n"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const save = n => fetch(N[n] + '/orders', {method: 'POST', body: 'tea', redirect: 'manual'});
        go = async () => { await save(0).catch(() => save(1)); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
