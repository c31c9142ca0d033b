# All nodes freeze twice, and the scenario says for how long callers may wait.
# Right: pass.
name: dark-phases-whose-waits-are-bounded
duration: 10s
nodes: 2
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 7500ms, flap: all, how: pause, every: 4s, down: 3500ms}]
expect: {failed_requests: 0, latency.max: < 5s}
