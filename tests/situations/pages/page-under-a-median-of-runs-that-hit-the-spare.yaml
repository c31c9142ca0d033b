# Most runs kill a spare, and in the others people cannot work.
# Right: inconclusive.
name: page-under-a-median-of-runs-that-hit-the-spare
duration: 5s
nodes: 3
repeat: 3
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await at(0, '/api/providers'); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 3s, kill: one}]
expect: {page_well.p50: 100%}
