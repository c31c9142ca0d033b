# The WebSocket of rare notices ends with the primary, and people get none.
# Right: inconclusive.
name: page-quiet-websocket-is-never-reopened
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        new WebSocket('ws://127.0.0.1:8080/ws?interval=1h').onmessage = e => side(e.data);
        setInterval(() => ask('/api/test/stats').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
