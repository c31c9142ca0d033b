# Answers have no body to cut, and nothing bounds the stream that has one.
# Right: inconclusive.
name: body-truncated-for-an-unbounded-stream-alone
nodes: [{name: primary, stub: &orders {routes: [{post: /orders, status: 201}]}}, {name: backup, stub: *orders}]
client: {profile: none}
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}],
          requests: [{method: POST, path: /orders, body: {seat: a}}]}
faults: [{at: 1s, for: 3s, truncate: primary}]
expect: {failed_requests: 0, downtime: 0s}
