# The stream falls ever further behind while the first node misses its replica.
# Right: inconclusive.
name: stream-falls-behind-while-a-spare-is-dead
duration: 8s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "r.stream(lambda n: (gone() and sleep(0.4), {'event': n})[1])"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'event': n})"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {health_check: {path: /health}}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: replica}]
expect: {stream_gap: < 1s}
