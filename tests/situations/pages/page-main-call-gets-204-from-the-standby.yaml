# The standby says 204 to the only call, and people get a heading over an empty list.
# Right: inconclusive.
name: page-main-call-gets-204-from-the-standby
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
        const list = n => fetch(N[n] + '/items').then(answer => answer.status == 204 ? {items: []} : answer.json());
        go = async () => { side((await list(0).catch(() => list(1))).items.join()); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
