# Since the kill a queue grows at the standby. What is known is only that some callers fail.
# Right: inconclusive.
name: load-in-a-queue-beside-a-known-issue
duration: 8s
known_issue: {why: The client does not retry., fails: [failed_requests]}
nodes: [{name: a}, {name: b, stub: {capacity: 95/s, queue: 10000}}]
client: {retry: {attempts: 1}, health_check: none}
traffic: {rate: 100/s}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0, latency.max: < 1s}
