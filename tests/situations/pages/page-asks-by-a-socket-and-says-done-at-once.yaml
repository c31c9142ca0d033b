# A page that lay open sends into its dead socket and says Done.
# Right: fail.
name: page-asks-by-a-socket-and-says-done-at-once
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "let socket, waits; const open = n => socket = Object.assign("
      - "new WebSocket(N[n].replace('http', 'ws') + '/ws?interval=1h'),"
      - "{onerror: () => n || open(1)}); open(0);"
      - "go = async () => { while (!socket.readyState) await sleep(20);"
      - "socket.send('{\"resume\":1}'); await sleep(50); show('Done'); };"
client: {page: {click: Go, see: Done, not: role=alert, every: 300ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%, page_wait: < 2s}
