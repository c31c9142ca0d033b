# The operator takes the primary out, and the standby has nothing.
# Right: inconclusive.
name: status-standby-without-data-after-an-order
duration: 5s
nodes: [{name: primary}, {name: standby, stub: {missing: 100%}}]
traffic: {rate: 20/s}
faults: [{at: 2s, isolate: primary}]
expect: {failed_requests: 0}
