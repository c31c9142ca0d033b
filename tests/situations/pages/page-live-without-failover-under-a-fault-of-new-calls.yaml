# The fault refuses only writes, and the stream of a page without failover is never tried.
# Right: inconclusive.
name: page-live-without-failover-under-a-fault-of-new-calls
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        new EventSource(N[0] + '/api/metrics/raft/events/stream?interval=400ms').onmessage = e => show(e.data);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 1s, for: 5s, wrong_role: primary}]
expect: {switchover: under 3s, page_well: 100%}
