# The details of each new row of a live list are asked of the dead primary, and never come.
# Right: inconclusive.
name: page-details-of-new-rows-stay-with-the-dead-node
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
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        let n = 0;
        setInterval(() => at(0, `/orders/${n++}`).then(JSON.stringify).then(side, () => side('')), 500);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
