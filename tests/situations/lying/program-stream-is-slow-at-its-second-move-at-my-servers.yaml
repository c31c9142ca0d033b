# The second move of a stream takes 3 s, where one is allowed.
# Right: fail.
name: program-stream-is-slow-at-its-second-move-at-my-servers
duration: 10s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.stream(lambda n: {"event": n})
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        r.stream(lambda n: {"event": n})
client:
  exec:
    - ../listener
    - |
      if s.moves == 2 and not hasattr(s, "waited"): s.waited = True; sleep(3)  # its backoff is never reset
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 2s, kill: primary}, {at: 4s, for: 5s, kill: backup}]
expect: {switchover: < 1s}
