# The task knows only the standby, and the kill meets only a status light.
# Right: inconclusive.
name: page-pinned-to-the-standby-beside-a-status-light
duration: 7s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        at(0, '/api/health').then(() => side('up'), () => side('down'));
        go = async () => { await at(1, '/api/providers'); show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 5s, kill: primary}]
expect: {switchover: under 3s, page_well: 100%}
