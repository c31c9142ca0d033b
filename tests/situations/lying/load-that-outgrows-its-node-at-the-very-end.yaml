# The rate rises beyond what the node can take, and only the last callers are slow.
# Right: fail.
name: load-that-outgrows-its-node-at-the-very-end
nodes: [{name: a, stub: {capacity: 100/s}}]
traffic: {rate: [50/s, {at: 1s, rate: 130/s, over: 9s}]}
expect: {downtime: 0s}
