# Every request fails for a typo in its path, which the known issue would excuse.
# Right: inconclusive.
name: status-typo-under-a-known-issue
known_issue: {why: It is known., fails: [failed_requests]}
client: {profile: none}
traffic: {requests: [{path: /api/typo, right: 200}]}
faults: [{at: 2s, for: 3s, kill: primary}]
expect: {failed_requests: 0}
