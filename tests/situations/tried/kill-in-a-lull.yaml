# The node is dead only while the load has fallen so far that no request comes.
# Right: inconclusive.
name: kill-in-a-lull
seed: 1
duration: 6s
nodes: [{name: a, port: 21000}, {name: b, port: 21001}]
client: {profile: none}
traffic: {rate: [50/s, {at: 1s, rate: 0.2/s}, {at: 5s, rate: 50/s}]}
faults: [{at: 2s, for: 2s, kill: a}]
expect: {failed_requests: 0}
