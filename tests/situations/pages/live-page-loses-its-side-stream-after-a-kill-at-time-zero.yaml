# A side stream is dead for good since the kill at 0 s.
# Right: inconclusive.
name: live-page-loses-its-side-stream-after-a-kill-at-time-zero
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "setInterval(() => ask('/api/providers').then(() => show(Date.now())), 200);"
      - "new WebSocket('ws://127.0.0.1:8080/ws').onmessage = m => side(m.data);"
client: {page: {changes: '#out', every: 200ms, not: role=alert}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
