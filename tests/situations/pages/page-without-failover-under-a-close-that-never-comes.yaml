# The ends of connections are held back, for which the page never waits.
# Right: inconclusive.
name: page-without-failover-under-a-close-that-never-comes
duration: 7s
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
faults: [{at: 1s, for: 5s, slow_close: primary, by: 3s}]
expect: {switchover: under 3s, page_well: 100%}
