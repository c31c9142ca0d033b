# A panel whose address is signed anew each time stays empty while the primary is dead.
# Right: inconclusive.
name: page-panel-with-a-signed-query-knows-one-node
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const sign = () => encodeURIComponent(crypto.getRandomValues(new Uint8Array(128)).toBase64());
        go = async () => {
          side(await at(0, '/api/reservations/user?signature=' + sign()).then(JSON.stringify, () => ''));
          await ask('/api/providers'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
