# The standby sends orders at a third of their pace, so they fall ever further behind between the usual status messages.
# Right: inconclusive.
name: stream-falls-behind-beside-its-status-messages
duration: 10s
x-feed: &feed |
  r.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n")
  n = int(r.headers.get("Last-Event-ID", time.monotonic() * 10))
  for turn in itertools.count():
      r.wfile.write(b'data: {"type":"status","online":7}\n\n')
      if "$(name)" == "a" or turn % 3 == 0:
          n += 1
          r.wfile.write(b'id: %d\ndata: {"type":"order","event":%d}\n\n' % (n, n))
          if (behind := time.monotonic() - n / 10) > 2: print(f"harm: {behind:.1f} s behind", flush=True)
      sleep(0.1)
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *feed]}
  - {name: b, command: [../scripted, $(address), $(port), *feed]}
client: {health_check: none}
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 100ms}]}
faults: [{at: 2s, kill: a}]
expect: {stream_gap: < 1s, stream_lost: 0}
