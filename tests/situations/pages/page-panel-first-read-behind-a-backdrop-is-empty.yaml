# A panel that began after a slight delay gets only empty lists from the standby.
# Right: inconclusive.
name: page-panel-first-read-behind-a-backdrop-is-empty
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
        if "panel" in r.path: r.status, r.out = 200, "[]"
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const panel = () => at(current, '/panel').then(JSON.stringify, () => '').then(side);
        setTimeout(() => setInterval(panel, 500), 2500);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 4s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
