# The first server fails everybody from the start, so its kill meets no caller.
# Right: inconclusive.
name: program-reads-and-stream-both-lie-on-the-second-node
duration: 6s
nodes:
  - {name: primary, command: [../scripted, $(address), $(port), r.status = 503]}
  - name: backup
    command: [../scripted, $(address), $(port), 'if "events" in r.path: r.stream(lambda n: {"event": n})']
client: {exec: [../listener]}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2s, for: 3s, kill: primary}]
expect: {switchover: < 1s, stream_gap: < 1s}
