# The page cannot leave the standby, and current is killed at 0 s.
# Right: fail.
name: page-of-the-standby-and-current-at-time-zero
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
faults: [{at: 0s, kill: current}]
expect: {switchover: < 2s, page_well: 100%}
