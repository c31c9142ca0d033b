# The stream of a program stalls when the replica dies, and so misses its switchover.
# Right: inconclusive.
name: program-stream-is-silent-for-a-dead-spare
duration: 7s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "import socket; gone = lambda: socket.socket().connect_ex(('127.0.0.1', 8082))"
      - "r.stream(lambda n: (sleep(0.4) if n % 20 == 0 and gone() else 0, {'event': n})[1])"
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.stream(lambda n: {'event': n})"
  - {name: replica, command: [../scripted, $(address), $(port)]}
client: {exec: [../listener]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: replica}, {at: 4s, kill: primary}]
expect: {switchover: < 200ms}
