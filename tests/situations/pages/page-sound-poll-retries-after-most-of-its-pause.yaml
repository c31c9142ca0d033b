# Each poll of a panel tries the dead node first, and the other one just before its next turn.
# Right: pass.
name: page-sound-poll-retries-after-most-of-its-pause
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
        setInterval(() => at(0, '/panel').catch(() => sleep(330).then(() => at(1, '/panel'))).then(JSON.stringify, () => '').then(side), 400);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
