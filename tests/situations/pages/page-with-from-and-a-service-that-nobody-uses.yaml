# A service that nobody uses is killed, which shows no switchover of a page without failover.
# Right: inconclusive.
name: page-with-from-and-a-service-that-nobody-uses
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
  - {name: db, port: 6000, command: [../database, $(address), $(port)]}
client: {page: {click: Go, see: Done, not: role=alert, from: /api}}
faults: [{at: 1s, for: 5s, kill: db}]
expect: {switchover: under 2s, page_well: 100%}
