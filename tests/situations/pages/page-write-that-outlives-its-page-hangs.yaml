# Each order is sent as the page is left, hangs at the frozen primary, and is lost when that is killed.
# Right: inconclusive.
name: page-write-that-outlives-its-page-hangs
duration: 12s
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
        if (location.search) { await ask('/items'); show('Done'); }
        go = async () => { fetch(N[0] + '/orders', {method: 'POST', keepalive: true}); location = '/?thanks'; };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, pause: primary}, {at: 9s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
