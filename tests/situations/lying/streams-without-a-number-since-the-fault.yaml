# Events are rare, and since its restart the node has sent only pings.
# Right: inconclusive.
name: streams-without-a-number-since-the-fault
duration: 6s
nodes: [{name: blue, port: 8080, command: [../feed, $(address), $(port), rests]}]
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 3500ms, for: 200ms, kill: blue}]
expect: {stream_lost: 0, downtime: < 3s}
