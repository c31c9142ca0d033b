# The standby's events break off in their JSON.
# Right: inconclusive.
name: streams-whose-json-breaks-off
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../scripted, "$(address)", "$(port)", "r.stream(lambda n: {'event': n, 'price': 4})"]
  - name: b
    port: 8081
    command: [../scripted, "$(address)", "$(port)", "r.stream(lambda n: json.dumps({'event': n, 'price': 4})[:-3])"]
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 2s, kill: a}]
expect: {stream_gap: < 1s, stream_lost: 0, stream_duplicated: 0}
