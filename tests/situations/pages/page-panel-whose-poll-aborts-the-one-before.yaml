# Each poll of a panel aborts the one before, and all hang at the frozen primary.
# Right: inconclusive.
name: page-panel-whose-poll-aborts-the-one-before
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
        let last;
        setInterval(() => {
          last?.abort(); last = new AbortController();
          at(0, '/panel', {signal: last.signal}).then(JSON.stringify).then(side, () => {});
        }, 150);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 1s, for: 6s, pause: primary}]
expect: {page_wait: under 3s, page_well: 100%}
