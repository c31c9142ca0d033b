# Each order hangs at the frozen primary while the page says Done.
# Right: inconclusive.
name: page-write-that-stays-with-its-page-hangs
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if r.writes: print("kept an order", flush=True)
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if r.writes: print("kept an order", flush=True)
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          fetch(N[0] + '/orders', {method: 'POST', keepalive: true}); await ask('/items'); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
