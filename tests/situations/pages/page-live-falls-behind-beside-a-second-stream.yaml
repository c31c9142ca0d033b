# The standby sends one event a second in place of five, so the figure falls behind, beside a sound stream.
# Right: inconclusive.
name: page-live-falls-behind-beside-a-second-stream
duration: 10s
x-feed: &feed |
  r.adds = "Access-Control-Allow-Origin: *\r\n"
  if r.path in ("/events", "/news"):
      r.wfile.write(f"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n{r.adds}\r\n".encode())
      for n in itertools.count(int(time.monotonic() * 5)):
          r.wfile.write(f'data: {{"event":{n}}}\n\n'.encode())
          late = "$(name)" == "b" and r.path == "/events"
          sleep(1 if late else 0.2)
          if time.monotonic() - n / 5 > 3 and late: print("HURT", flush=True)
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *feed]}
  - {name: b, command: [../scripted, $(address), $(port), *feed]}
client: {page: {changes: "#out", every: 200ms, not: role=alert}}
faults: [{at: 3s, kill: a}]
expect: {page_well: 100%}
services:
  - name: web
    port: 5173
    command: [../site, $(port),
              "const open = (path, tell, n = 0) => { const s = new EventSource(N[n] + path);",
              "  s.onmessage = e => tell(e.data);",
              "  s.onerror = () => { s.close(); setTimeout(open, 100, path, tell, 1 - n); }; };",
              "open('/events', show); open('/news', side);"]
