# The disk hangs only for a ticker of the server, so nothing of the stream is tried.
# Right: inconclusive.
name: program-stream-under-a-disk-that-only-a-ticker-meets
duration: 5s
nodes:
  - name: primary
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        import tempfile
        log = tempfile.TemporaryFile()
        tick = lambda: [os.fsync(log.fileno()) or sleep(0.1) for _ in range(99)]
        threading.Thread(target=tick, daemon=True).start()
        r.stream(lambda n: {"event": n})
  - name: backup
    command:
      - ../scripted
      - $(address)
      - $(port)
      - |
        import tempfile
        log = tempfile.TemporaryFile()
        tick = lambda: [os.fsync(log.fileno()) or sleep(0.1) for _ in range(99)]
        threading.Thread(target=tick, daemon=True).start()
        r.stream(lambda n: {"event": n})
client: {exec: [../listener, 'del nodes[1:]']}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 3s, disk: primary}]
expect: {switchover: < 1s, stream_gap: < 1s}
