# The socket lies on the standby and cannot move; the kill meets only a node that gave the first list.
# Right: inconclusive.
name: live-page-of-a-socket-on-the-standby-beside-a-first-call
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const open = n => Object.assign(new WebSocket(N[n].replace('http', 'ws') + '/ws?interval=200ms'),"
      - "{onmessage: m => show(m.data)}); open(1); setTimeout(() => at(0, '/api/providers'), 100);"
client: {page: {changes: '#out', every: 200ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {switchover: < 2s, page_well: 100%}
