# The WebSocket of notices hangs at the frozen primary at each load, and people get none.
# Right: inconclusive.
name: page-side-websocket-hangs-at-each-load
duration: 13s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        new WebSocket('ws://127.0.0.1:8080/ws?interval=100ms').onmessage = e => side(e.data);
        go = async () => { await ask('/api/providers'); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 11s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
