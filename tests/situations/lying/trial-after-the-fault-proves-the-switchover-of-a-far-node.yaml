# A client that prefers the quickest node asks the far one only for a trial after its freeze is over.
# Right: inconclusive.
name: trial-after-the-fault-proves-the-switchover-of-a-far-node
duration: 7s
nodes: [{name: near}, {name: far, stub: {latency: 100ms}}]
client: {order: least-latency}
traffic: {rate: 50/s}
faults: [{at: 1s, for: 3s, pause: far}]
expect: {switchover: < 1s, failed_requests: 0}
