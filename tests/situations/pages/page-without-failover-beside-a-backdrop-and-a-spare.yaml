# A page without failover meets only a slight delay, and the kill hits a spare.
# Right: inconclusive.
name: page-without-failover-beside-a-backdrop-and-a-spare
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
faults: [{at: 0s, delay: all, by: 10ms}, {at: 2s, for: 5s, kill: backup-1}]
expect: {switchover: under 3s, page_well: 100%}
