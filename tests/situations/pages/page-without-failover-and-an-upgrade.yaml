# The page knows one node, which is upgraded between two clicks.
# Right: inconclusive.
name: page-without-failover-and-an-upgrade
duration: 9s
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
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await at(0, '/items'); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert, every: 3s}}
faults: 
  - at: 2s
    upgrade: all
    each: 1s
    to: {command: [../scripted, $(address), $(port), 'r.adds = "Access-Control-Allow-Origin: *\r\n"']}
expect: {page_wait: under 3s, page_well: 100%}
