# A client without failover under the bound success_ratio: 1.
# Right: fail.
name: ratio-written-as-one
nodes: [{name: a}, {name: b}]
client: {profile: none}
faults: [{at: 1s, for: 2s, kill: a}]
expect: {success_ratio: 1}
