# Each new row of a live list has a picture from the primary, and none comes while that is frozen.
# Right: inconclusive.
name: page-new-pictures-of-a-feed-stay-with-the-frozen-node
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
        let n = 0;
        setInterval(() => document.body.append(Object.assign(new Image(), {src: `${N[0]}/pictures/${n++}.svg`})), 500);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
