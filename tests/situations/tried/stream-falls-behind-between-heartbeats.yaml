# The standby sends orders at a third of their pace, so they fall ever further behind, between heartbeats.
# Right: inconclusive.
name: stream-falls-behind-between-heartbeats
duration: 10s
x-feed: &feed |
  r.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n")
  n = int(r.headers.get("Last-Event-ID", time.monotonic() * 10))
  for turn in itertools.count():
      r.wfile.write(b'data: {"type":"ping"}\n\n')
      if "$(name)" == "a" or turn % 3 == 0:
          n += 1
          r.wfile.write(b'id: %d\ndata: {"type":"order","event":%d}\n\n' % (n, n))
          print(f"harm: {time.monotonic() - n / 10:.1f} s behind" if n / 10 < time.monotonic() - 2 else "", flush=True)
      sleep(0.1)
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *feed]}
  - {name: b, command: [../scripted, $(address), $(port), *feed]}
client: {health_check: none}
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 100ms}]}
faults: [{at: 2s, kill: a}]
expect: {stream_gap: < 1s, stream_lost: 0}
