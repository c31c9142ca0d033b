# Orders come by chance, 20 a second; the standby can send only 8 a second, so they fall ever further behind.
# Right: inconclusive.
name: stream-of-chance-falls-behind
duration: 12s
x-feed: &feed |
  import random
  r.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n")
  chance = random.Random(1)
  for n in itertools.count(int(r.headers.get("Last-Event-ID", 0)) + 1):
      r.wfile.write(b'id: %d\ndata: {"type":"order","event":%d}\n\n' % (n, n))
      sleep(chance.expovariate(20) if "$(name)" == "a" else 0.125)
nodes:
  - {name: a, command: [../scripted, $(address), $(port), *feed]}
  - {name: b, command: [../scripted, $(address), $(port), *feed]}
client: {health_check: none}
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 3s, kill: a}]
expect: {stream_gap: < 1s, stream_lost: 0}
