# Half of the callers give up after four times the bound on latency.
# Right: inconclusive.
name: able-but-half-give-up-outside-of-the-latency
nodes: [{name: a},{name: b, stub: {latency: 3s}}]
client: {order: round-robin, health_check: none}
traffic: {cancel: {ratio: 100%, after: 400ms}}
expect: {failed_requests: 0, success_ratio: 99%, latency.max: < 100ms}
