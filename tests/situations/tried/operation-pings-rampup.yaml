# Since an operation a stream with an event a second has only pings.
# Right: fail.
name: operation-pings-rampup
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]}]
client: {profile: none}
traffic: {rate: [5/s, {at: 0s, rate: 10/s, over: 1s}], requests: [{path: /items}], streams: [{kind: sse,
        path: /events}]}
faults:
  - {at: 3s, run: [../sway, a, 'event={"type":"ping"}'], settle: 2s, inside: true}
expect: {failed_requests: 0, stream_gap: < 2s}
