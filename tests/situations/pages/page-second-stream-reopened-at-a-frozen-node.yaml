# The second stream of the page is reopened again and again at the frozen primary.
# Right: inconclusive.
name: page-second-stream-reopened-at-a-frozen-node
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        let feed, last;
        const open = () => {
          feed?.close(); last = Date.now();
          feed = new EventSource(N[0] + '/api/metrics/raft/events/stream?interval=200ms');
          feed.onmessage = e => { last = Date.now(); side(e.data); };
        }; open();
        setInterval(() => Date.now() - last > 800 && open(), 100);
        setInterval(() => ask('/api/test/stats').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
