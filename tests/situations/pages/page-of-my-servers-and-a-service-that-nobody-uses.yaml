# A service that nobody uses is killed, which shows no switchover of a page without failover.
# Right: inconclusive.
name: page-of-my-servers-and-a-service-that-nobody-uses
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
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await at(0, '/items'); show('Done'); };
  - {name: db, port: 6000, command: [../database, $(address), $(port)]}
client: {page: {click: Go, see: Done, not: role=alert, from: /items}}
faults: [{at: 1s, for: 5s, kill: db}]
expect: {switchover: under 2s, page_well: 100%}
