# The standby says 204 to an XMLHttpRequest, and people get an empty list.
# Right: inconclusive.
name: page-xhr-gets-204-from-the-standby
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
        r.status, r.out = 204, ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const list = n => new Promise((onload, onerror) => {
          const call = Object.assign(new XMLHttpRequest(), {onload, onerror}); call.open('GET', N[n] + '/items');
            call.send();
        });
        go = async () => { side((await list(0).catch(() => list(1))).target.responseText); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
