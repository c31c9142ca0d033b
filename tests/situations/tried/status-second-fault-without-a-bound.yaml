# Callers fail at the second fault, which has no bound.
# Right: inconclusive.
name: status-second-fault-without-a-bound
duration: 5s
nodes: [{name: blue}, {name: green}]
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 500ms, for: 300ms, kill: blue, expect: {failed_requests: 30}}, {at: 3s, for: 500ms, gray: blue}]
