# The standby gives an empty answer for a panel that the page reads as a blob of XMLHttpRequest.
# Right: inconclusive.
name: page-panel-by-xhr-as-a-blob-is-empty
duration: 10s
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
        if "panel" in r.path: r.status, r.out = 200, ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        go = async () => {
          await ask('/items');
          const call = Object.assign(new XMLHttpRequest(), {responseType: 'blob'});
          await new Promise(done => { call.onloadend = done; call.open('GET', N[current] + '/panel'); call.send(); });
          show('Done');
        };
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 8s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
