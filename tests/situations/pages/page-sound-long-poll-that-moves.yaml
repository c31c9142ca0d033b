# The long poll moves to the standby and waits there for the next notice.
# Right: pass.
name: page-sound-long-poll-that-moves
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "poll" in r.path: sleep(20 if "since" in memory else 0); memory["since"] = 1
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "poll" in r.path: sleep(20 if "since" in memory else 0); memory["since"] = 1
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        (async () => {
          for (let n = 0; ;) await fetch(N[n] + '/poll').then(r => r.text()).then(side, () => n = 1 - n);
        })();
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
