# The socket moved at the first kill, and stays dead after the second.
# Right: fail.
name: live-page-whose-socket-moves-only-once
duration: 9s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const open = n => Object.assign(new WebSocket(N[n].replace('http', 'ws') + '/ws?interval=200ms'),"
      - "{onmessage: m => show(m.data), onclose: () => n || open(1)}); open(0);"
client: {page: {changes: '#out', every: 200ms, not: role=alert}}
faults: [{at: 1s, for: 2s, kill: primary}, {at: 5s, kill: backup-1}]
expect: {page_well: 100%, page_wait: < 2s}
