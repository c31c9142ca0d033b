# The page opens its EventSource again at once, hundreds of times, while all nodes say 503.
# Right: fail.
name: page-stream-reopened-in-a-storm
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const open = () =>
          Object.assign(new EventSource(N[current] + '/api/metrics/raft/events/stream?interval=200ms'), {
          onmessage: e => show(e.data), onerror() { this.close(); current = 1 - current; open(); }});
        open();
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 1s, for: 4s, respond: all, status: 503}]
expect: {page_wait: under 3s, page_well: at least 30%}
