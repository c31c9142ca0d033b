# A panel that reads events by XMLHttpRequest stands still after the kill, while the figure goes on.
# Right: inconclusive.
name: side-stream-by-xhr-is-never-reopened
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - "const x = new XMLHttpRequest(); x.open('GET', N[0] + '/api/metrics/raft/events/stream?interval=200ms');"
      - "x.onprogress = () => side(x.responseText.length); x.send();"
      - "let k = 0; setInterval(() => ask('/api/providers').then(() => show(++k)), 400);"
duration: 7s
nodes: 2
client: {page: {changes: "#out", every: 400ms}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: < 3s, page_well: 100%}
