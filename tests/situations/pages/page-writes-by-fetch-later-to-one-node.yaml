# Each click says Saved, and hands its write to fetchLater, which knows only the dead node.
# Right: inconclusive.
name: page-writes-by-fetch-later-to-one-node
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "go = async () => { await ask('/api/raft/status'); show('Saved');"
      - "  fetchLater(N[0] + '/api/reservations', {method: 'POST', body: '{\"seat\": 1}', activateAfter: 0}); };"
duration: 7s
nodes: 2
client: {page: {click: Go, see: Saved, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 3s, page_well: 100%}
