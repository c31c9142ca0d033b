# A program without failover says that it is back at its restarted node before that is ready.
# Right: inconclusive.
name: program-stream-told-returns-to-a-node-that-is-not-yet-ready
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        if "ready" in r.path: r.status = 200 if time.time() > memory.setdefault("at", time.time() + 3) else 503
        else: r.stream(lambda n: {"event": n})
    ready: {http: /ready}
  - {name: backup, command: [../scripted, $(address), $(port), 'r.stream(lambda n: {"event": n})']}
duration: 6s
client: {exec: [../listener, 'del nodes[1:]', 's.tells["node"] = "primary"']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, restart: primary}]
expect: {switchover: < 1s, stream_gap: < 1s}
