# The page asks both nodes at once and lets the frozen one wait, so nobody notices.
# Right: pass.
name: page-sound-race-with-a-frozen-loser
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => { await Promise.any(N.map(n => fetch(n + '/api/providers').then(r => r.json())));
          show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
