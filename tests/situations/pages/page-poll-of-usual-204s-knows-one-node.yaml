# The poll for notices, which says 204 while there is none, stays with the dead primary.
# Right: inconclusive.
name: page-poll-of-usual-204s-knows-one-node
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "notice" in r.path: r.status, r.out = 204, ""
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        setInterval(() => fetch(N[0] + '/notice').then(r => r.status == 200 && r.text().then(side), () => {}), 400);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
