# Events of the draining old version do not vouch for a new one that refuses streams.
# Right: inconclusive.
name: drained-events-prove-no-upgrade
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../server, $(address), $(port), closes=1, cuts=yes]}
  - {name: b, command: [../server, $(address), $(port)]}
traffic: {rate: 0/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, upgrade: a, to: {command: [../server, $(address), $(port), streams=401]}, each: 3s}]
expect: {stream_gap: < 2s}
