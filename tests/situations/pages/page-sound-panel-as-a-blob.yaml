# Both nodes give the panel its content, which the page reads as a blob.
# Right: pass.
name: page-sound-panel-as-a-blob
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
        go = async () => {
          await ask('/items'); side((await (await fetch(N[current] + '/panel')).blob()).size); show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
