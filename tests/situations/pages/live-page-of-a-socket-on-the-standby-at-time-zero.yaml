# The socket lies on the standby, and the kill at 0 s meets nobody.
# Right: inconclusive.
name: live-page-of-a-socket-on-the-standby-at-time-zero
duration: 5s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const open = n => Object.assign(new WebSocket(N[n].replace('http', 'ws') + '/ws?interval=200ms'),"
      - "{onmessage: m => show(m.data)}); open(1);"
client: {page: {changes: '#out', every: 200ms, not: role=alert}}
warmup: 0s
faults: [{at: 0s, kill: primary}]
expect: {switchover: < 2s, page_well: 100%}
