# Callers fail under the looser of two merged budgets.
# Right: fail.
name: merge-of-two-budgets
x-a: &a {failed_requests: 0}
x-b: &b {failed_requests: 1000}
client: {profile: none}
faults: [{at: 1s, for: 3s, kill: primary}]
expect: {<<: [*a, *b]}
