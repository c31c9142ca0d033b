# The standby calls its answer to a panel gzip, which it is not.
# Right: inconclusive.
name: page-panel-in-a-coding-that-it-is-not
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
        if "panel" in r.path: r.adds += "Content-Encoding: gzip\r\n"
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
