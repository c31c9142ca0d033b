# The page asks both nodes at once and takes the first answer, so nobody notices the kill.
# Right: pass.
name: page-sound-race-of-both-nodes
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await Promise.any(N.map((_, n) => at(n, '/api/providers'))); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
