# The second node is back, and callers go on failing at the first.
# Right: fail.
name: dark-one-node-comes-back-unused
duration: 4s
nodes: [{name: blue}, {name: green}]
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, kill: all}, {at: 1500ms, restart: green}]
expect: {failed_requests: 0, unavoidable: 100}
