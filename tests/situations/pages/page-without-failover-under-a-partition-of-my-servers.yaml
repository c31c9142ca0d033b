# The partition between servers stops no packet, so no switchover is shown.
# Right: inconclusive.
name: page-without-failover-under-a-partition-of-my-servers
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
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, partition: primary}]
expect: {switchover: under 3s, page_well: 100%}
