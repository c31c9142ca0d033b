# The retry of a write reaches the standby without its body, which is acknowledged.
# Right: inconclusive.
name: page-write-moves-to-the-standby-as-an-empty-body
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const save = (n, body) => at(n, '/api/reservations', {method: 'POST', body});
        go = async () => { await save(0, '{"seat": "a"}').catch(() => save(1)); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
