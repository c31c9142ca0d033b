# The load ramps up at the start; after a later kill the standby says 404 to three callers in ten.
# Right: inconclusive.
name: misses-after-a-ramp
seed: 1
duration: 6s
nodes: [{name: a, port: 21000}, {name: b, port: 21001, stub: {missing: 30%}}]
traffic: {rate: [10/s, {at: 0s, rate: 60/s, over: 1s}]}
faults: [{at: 3s, kill: a}]
expect: {failed_requests: 0}
