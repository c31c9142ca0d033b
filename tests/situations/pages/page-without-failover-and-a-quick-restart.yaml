# The page knows one node, whose restart lies between two clicks, so nothing is tried.
# Right: inconclusive.
name: page-without-failover-and-a-quick-restart
duration: 6s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await at(0, '/api/providers'); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, restart: primary}]
expect: {page_wait: under 3s, page_well: 100%}
