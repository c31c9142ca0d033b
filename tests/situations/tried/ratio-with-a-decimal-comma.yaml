# A client without failover under the bound success_ratio: "99,9%".
# Right: fail.
name: ratio-with-a-decimal-comma
nodes: [{name: a}, {name: b}]
client: {profile: none}
faults: [{at: 1s, for: 2s, kill: a}]
expect: {success_ratio: "99,9%"}
