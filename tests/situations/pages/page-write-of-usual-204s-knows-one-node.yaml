# The write, which gets a 204 as a rule, goes to the dead primary while the page says Done.
# Right: inconclusive.
name: page-write-of-usual-204s-knows-one-node
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if r.writes: r.status, r.out = 204, ""
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if r.writes: r.status, r.out = 204, ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { fetch(N[0] + '/docs/a', {method: 'POST'}).catch(() => {}); await ask('/items');
          show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
