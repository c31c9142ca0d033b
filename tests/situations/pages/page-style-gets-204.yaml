# The standby says 204 to the style of the page, which is bare.
# Right: inconclusive.
name: page-style-gets-204
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "widget" in r.path: r.status, r.type, r.out = 200, "text/css", "p {color: red}"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "widget" in r.path: r.status, r.type, r.out = 204, "text/css", ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items'); show('Done');
          document.body.append(Object.assign(document.createElement('link'),
            {rel: 'stylesheet', href: N[current] + '/widget.css'}));
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
