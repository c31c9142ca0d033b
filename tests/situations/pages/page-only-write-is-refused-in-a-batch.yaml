# The standby takes reads and says 403 to the write, and the page says Done all the same.
# Right: inconclusive.
name: page-only-write-is-refused-in-a-batch
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if r.writes: r.status = 403
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items'); await fetch(N[current] + '/docs/a', {method: 'POST', body: 'x', keepalive: true});
            show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
