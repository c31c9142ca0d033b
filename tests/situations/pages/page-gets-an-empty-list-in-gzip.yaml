# The standby gives an empty list in gzip, and people see a heading over nothing.
# Right: inconclusive.
name: page-gets-an-empty-list-in-gzip
duration: 8s
nodes:
  - {name: primary, command: [../odd, $(address), $(port), packs=gzip, &cors "adds=Access-Control-Allow-Origin: *"]}
  - {name: backup, command: [../odd, $(address), $(port), packs=gzip, *cors, "body=[]"]}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { side(await ask('/items')); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
