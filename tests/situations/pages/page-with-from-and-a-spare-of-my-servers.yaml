# The page asks its first server directly, and the spare is killed.
# Right: inconclusive.
name: page-with-from-and-a-spare-of-my-servers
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
client: {page: {click: Go, see: Done, not: role=alert, from: /items}}
faults: [{at: 1s, for: 5s, kill: backup}]
expect: {switchover: under 2s, page_well: 100%}
