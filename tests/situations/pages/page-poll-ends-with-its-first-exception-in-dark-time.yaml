# The poll of a panel ends for good when all nodes are away for a moment.
# Right: inconclusive.
name: page-poll-ends-with-its-first-exception-in-dark-time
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
        const poll = async () => { side(await ask('/panel')); setTimeout(poll, 400); }; poll(); // An exception ends it.
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, for: 700ms, kill: all}]
expect: {page_wait: under 3s, page_well: 100%}
