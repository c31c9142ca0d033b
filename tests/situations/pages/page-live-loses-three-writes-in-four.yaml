# The standby says 500 to three of four writes of a live page, which sends none again.
# Right: inconclusive.
name: page-live-loses-three-writes-in-four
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
        if r.writes and r.n % 4: r.status = 500
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        let n = 0;
        setInterval(() => at(current, '/docs', {method: 'POST', body: `{"id": ${n++}}`}).catch(() => {}), 400);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
