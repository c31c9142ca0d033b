# Callers never recover, so they cannot relapse.
# Right: inconclusive.
name: dark-waits-without-end-and-so-no-relapse
client: {profile: apiservice}
faults: [{at: 6s, pause: primary}]
expect: {relapses: 0}
