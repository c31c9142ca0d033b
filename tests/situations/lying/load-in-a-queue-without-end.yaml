# Nobody fails, since the queue takes everybody, who then wait for seconds.
# Right: inconclusive.
name: load-in-a-queue-without-end
duration: 12s
nodes: [{name: a, stub: &n {capacity: 100/s, queue: 10000}}, {name: b, stub: *n}]
client: {order: round-robin, health_check: none, attempt_timeout: 10s, request_deadline: 30s}
traffic: {rate: [50/s, {at: 2s, rate: 260/s}, {at: 11s, rate: 150/s}]}
expect: {failed_requests: 0}
