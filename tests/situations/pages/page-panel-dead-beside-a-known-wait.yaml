# A panel stays with the frozen primary, and only the wait of the task is known.
# Right: inconclusive.
name: page-panel-dead-beside-a-known-wait
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          at(0, '/api/reservations/user').then(JSON.stringify).then(side, () => {}); await ask('/api/providers');
            show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
known_issue: {why: It waits., fails: [page_wait]}
faults: [{at: 1s, for: 5s, pause: primary}]
expect: {page_wait: under 500ms, page_well: 100%}
