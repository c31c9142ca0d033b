# The standby skips every other event, whose numbers are above 2^53.
# Right: fail.
name: streams-of-numbers-beyond-a-double
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.stream(lambda n: {'event': n + 2**60})"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.stream(lambda n: {'event': n + 2**60} if n % 2 else None)"]
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2s, kill: a}]
expect: {stream_gap: < 1s, stream_lost: 0, stream_duplicated: 0}
