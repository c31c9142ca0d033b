# The write is sent as the page is left, and is refused by the dead primary each time.
# Right: inconclusive.
name: page-write-that-outlives-its-page-is-refused
duration: 12s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        print(r.command, flush=True)
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        print(r.command, flush=True)
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        if (location.search) { await ask('/items'); show('Done'); }
        go = async () => { navigator.sendBeacon(N[0] + '/docs/a', 'x'); location = '/?thanks'; };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
