# The standby says 404 to the second page of a list, and people see half of it.
# Right: inconclusive.
name: page-standby-has-only-the-first-page-of-a-list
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
        if "page=2" in r.path: r.status, r.out = 404, "{}"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items?page=1');
          side(await ask('/items?page=2').then(JSON.stringify, () => '')); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
