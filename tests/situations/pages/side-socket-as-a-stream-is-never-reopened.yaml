# A panel that reads a WebSocketStream stands still after the kill, while the figure goes on.
# Right: inconclusive.
name: side-socket-as-a-stream-is-never-reopened
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "new WebSocketStream('ws://127.0.0.1:8080/ws?interval=200ms').opened.then(async ({readable}) => {"
      - "  for await (const m of readable) side(m); }).catch(() => {});"
      - "let k = 0; setInterval(() => ask('/api/providers').then(() => show(++k)), 400);"
duration: 7s
nodes: 2
client: {page: {changes: "#out", every: 400ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 3s, page_well: 100%}
