# The standby gives an empty script for a widget, which never appears.
# Right: inconclusive.
name: page-script-is-empty
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "widget" in r.path: r.status, r.type, r.out = 200, "text/javascript", "document.title = 1"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "widget" in r.path: r.status, r.type, r.out = 200, "text/javascript", ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items'); show('Done');
          document.body.append(Object.assign(document.createElement('script'), {src: N[current] + '/widget.js'}));
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
