# The stream of rare notices stays with the dead primary, and people get none.
# Right: inconclusive.
name: page-quiet-stream-knows-one-node
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        new EventSource(N[0] + '/api/metrics/raft/events/stream?interval=1h').onmessage = e => side(e.data);
        setInterval(() => ask('/api/test/stats').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
