# A slight fault holds up to the end, and a third fails under the peak.
# Right: inconclusive.
name: load-in-held-fault-budget
duration: 8s
nodes: [{name: a, stub: {capacity: 50/s, queue: 5}}]
client: {profile: none}
traffic: {rate: [20/s, {at: 4s, rate: 70/s}]}
faults: [{at: 1s, for: 7s, delay: a, by: 10ms}]
expect: {failed_requests: at most 100}
