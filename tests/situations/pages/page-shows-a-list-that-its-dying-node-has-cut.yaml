# One person gets only a part of the list, which the page shows as done, since its node died amid the answer.
# Right: inconclusive.
name: page-shows-a-list-that-its-dying-node-has-cut
nodes:
  - name: primary
    env: {STORE: "$(address.store):$(port.store)"}
    command: &server
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/csv\r\nAccess-Control-Allow-Origin: *\r\n\r\n")
        for n in range(10):
            r.wfile.write(b"a,row\n" * 100)
            if n == 5 and "STORE" in os.environ and not r.ask(os.environ["STORE"], 2):
                sleep(30)
        r.status = 0
  - {name: standby, command: *server}
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const list = n => fetch(N[n] + '/list').then(answer => answer.text());
        go = async () => {
            const rows = (await list(current).catch(() => list(current = 1))).split('\n').length - 1;
            show(`Done: ${rows} rows`);
        };
  - {name: store, port: 8091, command: [../scripted, $(address), $(port)]}
client:
  page: {click: Go, see: Done, not: role=alert, every: 500ms}
traffic: {slow: 8s}
duration: 16s
faults: [{at: 2s, kill: store}, {at: 6s, kill: primary}] # Without its store the primary stalls amid an answer.
expect: {page_well: 100%, failed_requests: 0}
