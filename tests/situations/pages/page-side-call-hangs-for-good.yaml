# A panel never fills once the primary is frozen, since its call knows only that node.
# Right: inconclusive.
name: page-side-call-hangs-for-good
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          fetch(N[0] + '/api/reservations/user').then(r => r.text()).then(side);
          await ask('/api/providers'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
