# The standby gives a panel a line of text in place of JSON, and it stays empty.
# Right: inconclusive.
name: page-panel-gets-text-that-it-reads
duration: 10s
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
        if "panel" in r.path: r.status, r.out = 200, "no healthy upstream, please try again"; r.type = "text/plain"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items');
          side(await at(current, '/panel').catch(() => ''));
          show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 8s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
