# The standby gives a panel its start page in place of CSV.
# Right: inconclusive.
name: page-panel-of-csv-gets-html
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "panel" in r.path: r.status, r.type, r.out = 200, "text/csv", "a,1\n" * 9
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "panel" in r.path: r.status, r.type, r.out = 200, "text/html", "<h1>Welcome to nginx</h1>"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items');
          side(await fetch(N[current] + '/panel').then(answer => answer.text())); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
