# A third of the standby's events are empty objects.
# Right: fail.
name: streams-of-which-a-third-lose-their-number
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.stream(lambda n: {'event': n, 'price': 4})"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.stream(lambda n: {'event': n, 'price': 4} if n % 3 else {})"]
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2s, kill: a}]
expect: {stream_gap: < 1s, stream_lost: 0, stream_duplicated: 0}
