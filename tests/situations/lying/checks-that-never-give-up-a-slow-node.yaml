# All callers wait for a slow node, and only its detection is bounded.
# Right: inconclusive.
name: checks-that-never-give-up-a-slow-node
client: {profile: apiservice}
faults: [{at: 6s, slow: primary, by: 2s}]
expect: {detection: < 5s, failed_requests: 0}
