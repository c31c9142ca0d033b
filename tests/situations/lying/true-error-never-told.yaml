# One node is killed, another serves, and so no caller is told any error.
# Right: inconclusive.
name: true-error-never-told
client: {profile: apiservice}
faults: [{at: 2s, kill: primary}]
expect: {wrong_errors: 0}
