# Each click sends its order over a WebSocket that died with the primary, and reads from the standby.
# Right: inconclusive.
name: page-sends-over-a-socket-that-is-closed
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const s = new WebSocket('ws://127.0.0.1:8080/ws?interval=1h');"
      - "go = async () => { await ask('/api/raft/status'); if (s.readyState === 1)
        s.send('{\"order\": 1}'); show('Sent'); };"
duration: 7s
nodes: 2
client: {page: {click: Go, see: Sent, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 3s, page_well: 100%}
