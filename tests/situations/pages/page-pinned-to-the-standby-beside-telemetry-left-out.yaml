# The task knows only the standby, and the kill meets only telemetry that from leaves out.
# Right: inconclusive.
name: page-pinned-to-the-standby-beside-telemetry-left-out
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          ask('/api/reservations', {method: 'POST', body: '{}'}); await at(1, '/api/providers'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert, from: /api/providers}}
faults: [{at: 1s, for: 5s, kill: primary}]
expect: {switchover: under 3s, page_well: 100%}
