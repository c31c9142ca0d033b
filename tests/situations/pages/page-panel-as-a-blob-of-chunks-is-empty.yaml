# A panel that came in chunks, and that the page reads as a blob, is empty at the standby.
# Right: inconclusive.
name: page-panel-as-a-blob-of-chunks-is-empty
duration: 8s
nodes:
  - {name: primary, port: 8080, command: [../server, $(address), $(port), whole=chunks, type=text/plain]}
  - {name: backup, port: 8081, command: [../server, $(address), $(port), body=, type=text/plain]}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const blob = n => fetch(N[n] + '/panel').then(answer => answer.blob());
        go = async () => { side((await blob(0).catch(() => blob(1))).size); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
