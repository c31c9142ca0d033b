# The page only reads and chaos only refuses writes, so nothing is tried.
# Right: inconclusive.
name: page-without-failover-under-chaos-of-roles
duration: 8s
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
chaos: {every: 2s, heal: 1s, faults: {wrong_role: 1}}
faults: []
expect: {page_wait: under 3s, page_well: 100%}
