# It is known that callers do not return; that the standby drowns ever deeper is news.
# Right: inconclusive.
name: known-hides-growing-queue
duration: 8s
known_issue: {why: The client never goes back to the primary., fails: [failback]}
nodes: [{name: a}, {name: b, stub: {capacity: 90/s}}]
client: {profile: apiservice}
faults: [{at: 1s, for: 2s, kill: a}]
expect: {failback: < 2s, failed_requests: 0, latency.max: < 2s}
