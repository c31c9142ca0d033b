# The standby sends orders and status messages at the pace of the primary.
# Right: pass.
name: stream-keeps-its-pace-beside-its-status-messages
duration: 7s
x-feed: &feed |
  r.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n")
  n = int(r.headers.get("Last-Event-ID", time.monotonic() * 5))
  for turn in itertools.count():
      r.wfile.write(b'data: {"type":"status","online":7}\n\n')
      if turn % 2 == 0:
          n += 1
          r.wfile.write(b'id: %d\ndata: {"type":"order","event":%d}\n\n' % (n, n))
      sleep(0.1)
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *feed]}
  - {name: b, command: [../scripted, $(address), $(port), *feed]}
client: {health_check: none}
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 100ms}]}
faults: [{at: 3s, kill: a}]
expect: {stream_gap: < 1s, stream_lost: 0}
