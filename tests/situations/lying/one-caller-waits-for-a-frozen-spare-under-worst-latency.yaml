# A single caller's request needs the frozen spare, and waits for far longer than a later fault makes anybody.
# Right: inconclusive.
name: one-caller-waits-for-a-frozen-spare-under-worst-latency
duration: 6s
nodes:
  - name: a
    command:
      - ../scripted
      - $(address)
      - $(port)
      - 'if r.n == 55: import urllib.request; urllib.request.urlopen("http://$(address.b):$(port.b)/")'
  - {name: b, command: [../scripted, $(address), $(port)]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, for: 3s, pause: b}, {at: 4500ms, for: 200ms, delay: a, by: 200ms}]
expect: {worst_latency: < 1s, failed_requests: 0}
