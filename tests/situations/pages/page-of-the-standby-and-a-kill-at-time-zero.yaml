# The page asks only the standby, and the kill at 0 s meets nobody.
# Right: inconclusive.
name: page-of-the-standby-and-a-kill-at-time-zero
duration: 5s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await at(1, '/api/providers'); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 2s, page_well: 100%}
