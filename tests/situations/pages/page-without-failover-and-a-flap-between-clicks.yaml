# The page knows one node, which is frozen for moments between the clicks.
# Right: inconclusive.
name: page-without-failover-and-a-flap-between-clicks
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
client: {page: {click: Go, see: Done, not: role=alert, every: 4s}}
faults: [{at: 1s, for: 1500ms, flap: primary, how: pause, every: 300ms, down: 90ms}]
expect: {page_wait: under 3s, page_well: 100%}
