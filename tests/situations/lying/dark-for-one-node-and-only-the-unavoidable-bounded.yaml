# Callers fail although other nodes could answer, so none of that is unavoidable.
# Right: inconclusive.
name: dark-for-one-node-and-only-the-unavoidable-bounded
client: {profile: none}
faults: [{at: 3s, for: 4s, kill: primary}]
expect: {unavoidable: 0}
