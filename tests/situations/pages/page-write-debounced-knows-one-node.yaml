# People read Done, and the write that follows 1.5 s later is lost with the primary.
# Right: inconclusive.
name: page-write-debounced-knows-one-node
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
          await sleep(1500); at(0, '/api/reservations', {method: 'POST', body: '{}'}).catch(fail);
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
