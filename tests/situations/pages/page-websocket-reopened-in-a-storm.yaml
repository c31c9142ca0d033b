# The page opens its WebSocket again without a pause, and the browser slows that down to a few times a second.
# Right: pass.
name: page-websocket-reopened-in-a-storm
duration: 10s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const open = () => {
          const socket = new WebSocket(N[current].replace('http', 'ws') + '/ws?interval=200ms');
          socket.onmessage = e => show(e.data);
          socket.onclose = () => { current = 1 - current; open(); };
        }; open();
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, for: 4s, kill: all}]
expect: {page_wait: under 3s, page_well: at least 30%}
