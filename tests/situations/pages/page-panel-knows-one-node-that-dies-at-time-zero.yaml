# A panel stays empty while the primary is dead, from time 0 on.
# Right: inconclusive.
name: page-panel-knows-one-node-that-dies-at-time-zero
duration: 6s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          side(await at(0, '/api/reservations/user').catch(() => '')); await ask('/api/providers'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
