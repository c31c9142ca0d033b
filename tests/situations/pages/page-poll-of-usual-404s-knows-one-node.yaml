# The poll for notices, which says 404 while there is none, stays with the dead primary.
# Right: inconclusive.
name: page-poll-of-usual-404s-knows-one-node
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
        put("notice", '"News"')
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        setInterval(() => at(0, '/kept/notice').then(JSON.stringify).then(side, () => {}), 400);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
