# The page survives a kill, and hangs for good at a freeze just before the end.
# Right: inconclusive.
name: page-without-a-limit-frozen-just-before-the-end
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const list = n => fetch(N[n] + '/api/providers').then(answer => answer.json());
        go = async () => { await list(0).catch(() => list(1)); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 3s, kill: primary}, {at: 6500ms, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
