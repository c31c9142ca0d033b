# A client that prefers the quickest node asks the far one only for a trial after each of its freezes.
# Right: inconclusive.
name: trials-between-the-phases-of-a-flap-prove-a-far-node
duration: 40s
nodes: [{name: near}, {name: far, stub: {latency: 100ms}}]
client: {order: least-latency}
traffic: {rate: 50/s}
faults: [{at: 1s, flap: far, every: 10s, down: 3s, how: pause}]
expect: {switchover: < 1s, failed_requests: 0}
