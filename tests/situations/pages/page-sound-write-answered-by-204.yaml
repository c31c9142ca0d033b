# Writes get their usual 204 from both nodes, and nobody notices the kill.
# Right: pass.
name: page-sound-write-answered-by-204
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        r.status, r.out = 204, ""
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        r.status, r.out = 204, ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const save = n => fetch(N[n] + '/docs/a', {method: 'POST', body: 'x'});
        go = async () => { if ((await save(0).catch(() => save(1))).ok) show('Done'); };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 2s, for: 5s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
