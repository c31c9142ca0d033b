# The stream has only notes of waiting for 3.5 s while the first node misses its replica.
# Right: inconclusive.
name: stream-has-only-excuses-for-a-spare-under-its-switchover
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "r.stream(lambda n: {'state': 'waiting'} if gone() else {'price': 7})"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'price': 7})"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {health_check: {path: /health}}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: replica}, {at: 4s, kill: primary}]
expect: {stream_switchover: < 1s}
