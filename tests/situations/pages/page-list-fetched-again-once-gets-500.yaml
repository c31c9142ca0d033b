# The live page fetches its list anew after the failover, gets 500, and shows none for good.
# Right: inconclusive.
name: page-list-fetched-again-once-gets-500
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
        if "list" in r.path: r.status = 500
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const list = () => at(current, '/list').then(JSON.stringify, () => '').then(side);
        let listed = -1;
        setInterval(async () => {
          await ask('/items'); show(Date.now());
          if (listed != current) { listed = current; list(); }
        }, 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
