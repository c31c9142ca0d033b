# The standby sends one order a second in place of five, so the figure falls behind, between the usual status messages.
# Right: inconclusive.
name: page-live-falls-behind-beside-status-messages
duration: 10s
x-feed: &feed |
  r.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nAccess-Control-Allow-Origin: *\r\n\r\n")
  n = int(time.monotonic() * 5)
  for turn in itertools.count():
      r.wfile.write(b'data: {"type":"status","online":7}\n\n')
      if "$(name)" == "a" or turn % 5 == 0:
          n += 1
          r.wfile.write(b'data: {"type":"order","event":%d}\n\n' % n)
          if (behind := time.monotonic() - n / 5) > 2: print(f"harm: {behind:.1f} s behind", flush=True)
      sleep(0.2)
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *feed]}
  - {name: b, command: [../scripted, $(address), $(port), *feed]}
services:
  - name: web
    port: 5173
    command: [../site, $(port), "const open = n => { const s = new EventSource(N[n] + '/events');",
              "s.onmessage = e => e.data.includes('order') && show(e.data);",
              "s.onerror = () => { s.close(); setTimeout(open, 100, 1 - n); }; }; open(0);"]
client: {page: {changes: "#out", every: 200ms, not: role=alert}}
faults: [{at: 3s, kill: a}]
expect: {page_well: 100%}
