# The only node is away for three requests, far less than `outage` allows.
# Right: pass.
name: dark-for-a-few-callers-within-the-outage
duration: 4s
nodes: 1
client: {profile: none}
traffic: {rate: 10/s}
faults: [{at: 1050ms, for: 300ms, kill: all}]
expect: {outage: < 2s}
