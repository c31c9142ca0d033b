# A deploy begins after three events; then the feed gives nothing but pings.
# Right: fail.
name: later-deploy-then-only-pings
duration: 12s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, lull=2]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 2s}]}
faults: [{at: 3500ms, run: [../sway, sleep, "2", --, a, event=ping], inside: true}]
expect: {failed_requests: 0, stream_gap: < 3s}
