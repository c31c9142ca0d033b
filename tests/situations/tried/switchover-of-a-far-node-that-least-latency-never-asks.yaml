# A client that prefers the quickest node never asks the far one, which is frozen under a bound on switchover.
# Right: inconclusive.
name: switchover-of-a-far-node-that-least-latency-never-asks
nodes: [{name: near}, {name: far, stub: {latency: 100ms}}]
duration: 5s
client: {order: least-latency}
traffic: {rate: 50/s}
faults: [{at: 1s, pause: far}]
expect: {switchover: < 1s, failed_requests: 0}
