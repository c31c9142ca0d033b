# A panel that loads half a second after the result stays empty while the primary is dead.
# Right: inconclusive.
name: page-panel-after-the-result-knows-one-node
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
          await ask('/api/providers'); show('Done');
          await sleep(500); side(await at(0, '/api/reservations/user').then(JSON.stringify, () => ''));
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
