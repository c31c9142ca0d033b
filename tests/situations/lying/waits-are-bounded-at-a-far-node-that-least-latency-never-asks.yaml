# A client that prefers the quickest node never asks the far one, whose freeze keeps a bound on waits of 500 ms.
# Right: inconclusive.
name: waits-are-bounded-at-a-far-node-that-least-latency-never-asks
duration: 5s
nodes: [{name: near}, {name: far, stub: {latency: 100ms}}]
client: {order: least-latency}
traffic: {rate: 50/s}
faults: [{at: 1s, pause: far}]
expect: {worst_latency: < 500ms, outage: < 500ms, failed_requests: 0}
