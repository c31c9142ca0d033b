# After its failover the page probes the primary by a new path, which looks like a call that it has lost.
# Right: inconclusive.
name: page-probes-the-way-back-by-a-path-of-its-own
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
        setInterval(() => current && at(0, '/version').then(() => current = 0, () => {}), 500);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
