# Without any fault a queue grows until all callers give up.
# Right: inconclusive.
name: load-in-a-queue-that-outgrows-all-patience
nodes: [{name: a, stub: {capacity: 95/s}}]
duration: 30s
client: {profile: none}
traffic: {cancel: {ratio: 100%, after: 400ms}}
expect: {failed_requests: 0, success_ratio: 99%, latency.max: < 500ms}
