# Each result has a picture with a new id from the primary, broken while that is dead.
# Right: inconclusive.
name: page-picture-of-each-result-stays-with-the-dead-node
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "svg" in r.path: r.status, r.type = 200, "image/svg+xml"
        if "svg" in r.path: r.out = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>'
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "svg" in r.path: r.status, r.type = 200, "image/svg+xml"
        if "svg" in r.path: r.out = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>'
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items'); show('Done');
          document.body.append(Object.assign(new Image(), {src: `${N[0]}/pictures/${Date.now()}.svg`}));
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
