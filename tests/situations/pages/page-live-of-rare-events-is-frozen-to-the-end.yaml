# The page has no failover; its stream of one event in 4 s is on a node that is frozen to the end.
# Right: inconclusive.
name: page-live-of-rare-events-is-frozen-to-the-end
duration: 11s
nodes: 2
services:
  - name: web
    port: 5173
    command: [../site, $(port),
              "new EventSource(N[0] + '/api/metrics/raft/events/stream?interval=4s').onmessage = e => show(e.data);"]
client: {page: {changes: "#out", every: 4s, not: role=alert}}
faults: [{at: 8s, pause: primary}]
expect: {page_well: 100%}
