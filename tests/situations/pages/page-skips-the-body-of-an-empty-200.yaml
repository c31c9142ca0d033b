# The standby gives a 200 of no length, which the page does not read, and the list is empty.
# Right: inconclusive.
name: page-skips-the-body-of-an-empty-200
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
        r.status, r.out = 200, ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const list = n => fetch(N[n] + '/items').then(r => r.headers.get('Content-Length') == '0' ? {items: []} : r.json());
        go = async () => { side((await list(0).catch(() => list(1))).items.join()); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
