# The new version resumes streams too late.
# Right: inconclusive.
name: streams-upgrade-skips
duration: 5s
nodes: [{name: blue, command: [../feed, $(address), $(port)]}, {name: green, command: [../feed, $(address), $(port)]}]
client: {order: round-robin, health_check: {interval: 200ms}, eject_for: 200ms}
traffic: {requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}], rate: 20/s}
faults: [{at: 1s, upgrade: all, each: 1500ms, to: {command: [../feed, $(address), $(port), skips]}}]
expect: {failed_requests: 0, stream_gap: < 2s}
