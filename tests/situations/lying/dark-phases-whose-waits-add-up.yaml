# Each freeze of all nodes is shorter than 5 s, and together they are longer.
# Right: inconclusive.
name: dark-phases-whose-waits-add-up
duration: 10s
nodes: 2
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 7500ms, flap: all, how: pause, every: 4s, down: 3500ms}]
expect: {failed_requests: 0}
