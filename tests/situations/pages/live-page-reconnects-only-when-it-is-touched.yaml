# The figures stand still after the kill, until somebody moves the mouse or the window gets the focus.
# Right: fail.
name: live-page-reconnects-only-when-it-is-touched
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let n = 0, s; const open = () => { s = new EventSource(N[n] +
        '/api/metrics/raft/events/stream?interval=200ms');"
      - "  s.onmessage = e => show(e.lastEventId); s.onerror = () => { s.close(); s = null; }; }; open();"
      - "for (const e of ['focus', 'visibilitychange', 'resize', 'mousemove', 'online', 'scroll',
        'pageshow', 'keydown'])"
      - "  addEventListener(e, () => { if (!s) { n = 1; open(); } }, true);"
duration: 7s
nodes: 2
client: {page: {changes: "#out", every: 200ms}}
faults: [{at: 1s, kill: primary}]
expect: {page_wait: < 3s, page_well: 100%}
