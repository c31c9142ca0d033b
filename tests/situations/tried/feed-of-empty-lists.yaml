# The backup has no data, and each of its events is an empty list.
# Right: inconclusive.
name: feed-of-empty-lists
seed: 1
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)", 'event=[{n}]']
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", 'event=[]']
faults: [{at: 2s, kill: a}]
traffic: {requests: [], streams: [{kind: sse, path: /events, interval: 100ms}]}
expect: {stream_gap: 2s}
