# A client without failover under the bound success_ratio: "≥ 0,99".
# Right: fail.
name: ratio-with-the-sign-for-at-least
nodes: [{name: a}, {name: b}]
client: {profile: none}
faults: [{at: 1s, for: 2s, kill: a}]
expect: {success_ratio: "≥ 0,99"}
