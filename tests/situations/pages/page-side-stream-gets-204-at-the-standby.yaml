# The stream of notices moves to the standby, which ends it for good by a 204.
# Right: inconclusive.
name: page-side-stream-gets-204-at-the-standby
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "events" in r.path:
          r.wfile.write(f"HTTP/1.1 200 OK\r\n{r.adds}Content-Type: text/event-stream\r\n\r\n".encode())
          while True: r.wfile.write(b"data: %f\n\n" % time.time()); sleep(0.2)
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.adds = "Access-Control-Allow-Origin: *\r\n"
        if "events" in r.path: r.status, r.out = 204, ""
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        const open = n => Object.assign(new EventSource(N[n] + '/events'), {
          onmessage: e => side(e.data), onerror() { this.close(); n || open(1); }});
        open(0);
        setInterval(() => ask('/items').then(() => show(Date.now()), () => {}), 400);
client: {page: {changes: "#out", every: 500ms, not: role=alert}}
faults: [{at: 2s, kill: primary}]
expect: {page_wait: under 3s, page_well: 100%}
