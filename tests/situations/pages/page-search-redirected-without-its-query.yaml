# The standby sends each search to the leader without its query, so people get the wrong list.
# Right: inconclusive.
name: page-search-redirected-without-its-query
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
        r.status, r.adds = 307, f"{r.adds}Location: http://127.0.0.1:8082/items\r\n"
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
        go = async () => { side(await ask('/items?q=tea')); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
