# Since an operation a stream with an event a second has only pings.
# Right: inconclusive.
name: operation-pings-backdrop
duration: 8s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults:
  - {at: 0s, delay: all, by: 10ms}
  - {at: 3s, run: [../sway, a, 'event={"type":"ping"}'], settle: 2s, inside: true}
expect: {failed_requests: 0, stream_gap: < 2s}
