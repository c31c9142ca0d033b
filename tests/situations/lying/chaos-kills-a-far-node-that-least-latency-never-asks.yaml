# A client without retries prefers the quickest node, and chaos kills that or one that it never asks.
# Right: inconclusive.
name: chaos-kills-a-far-node-that-least-latency-never-asks
duration: 6s
nodes: [{name: near}, {name: far, stub: {latency: 100ms}}]
client: {order: least-latency, retry: {attempts: 1}, health_check: none}
traffic: {rate: 50/s}
chaos: {every: 5s, heal: 2s, until: 3s, faults: {kill: 1}}
expect: {failed_requests: 0}
