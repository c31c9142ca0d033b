# Chance aims the kill, and meets callers in some runs.
# Right: pass.
name: presence-one-in-many-runs
duration: 3s
nodes: [{name: blue}, {name: green}]
repeat: 3
seed: 1
traffic: {rate: 20/s}
faults: [{at: 1s, kill: one}]
expect: {failed_requests: 0}
