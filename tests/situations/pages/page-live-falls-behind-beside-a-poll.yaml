# The standby sends one event a second in place of five, so the figure falls ever further behind, beside a sound poll.
# Right: inconclusive.
name: page-live-falls-behind-beside-a-poll
duration: 10s
x-feed: &feed |
  r.adds = "Access-Control-Allow-Origin: *\r\n"
  if r.path == "/events":
      r.wfile.write(f"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n{r.adds}\r\n".encode())
      for n in itertools.count(int(time.monotonic() * 5)):
          r.wfile.write(f'data: {{"event":{n}}}\n\n'.encode())
          if (behind := time.monotonic() - n / 5) > 2: print(f"harm: {behind:.1f} s behind", flush=True)
          sleep(0.2 if "$(name)" == "a" else 1)
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *feed]}
  - {name: b, command: [../scripted, $(address), $(port), *feed]}
services:
  - name: web
    port: 5173
    command: [../site, $(port),
              "const open = n => { const s = new EventSource(N[n] + '/events'); s.onmessage = e => show(e.data);",
              "s.onerror = () => { s.close(); setTimeout(open, 100, 1 - n); }; }; open(0);",
              "setInterval(async () => side((await ask('/items')).from), 1000);"]
client: {page: {changes: "#out", every: 200ms, not: role=alert}}
faults: [{at: 3s, kill: a}]
expect: {page_well: 100%}
