# Half of ten sticky clients leave a node that is down for a moment, each makes one trial there, and none comes back.
# Right: inconclusive.
name: failback-of-instances-of-which-those-that-left-only-make-a-trial
duration: 8s
nodes: 2
client: {instances: 10, failback: sticky}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 220ms, kill: primary}]
expect: {failback: < 2s, failed_requests: 0}
