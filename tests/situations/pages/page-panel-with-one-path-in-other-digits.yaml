# The panel of item 2 knows only the dead primary, while that of item 1 fails over.
# Right: inconclusive.
name: page-panel-with-one-path-in-other-digits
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
          side(await at(0, '/api/providers/2/seats').then(JSON.stringify, () => ''));
          await ask('/api/providers/1/seats'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
