# That the first fault fails callers is known. That all fail for good after the second is not.
# Right: inconclusive.
name: budget-that-goes-on-under-the-name-of-a-known-one
duration: 10s
known_issue: {why: A restart fails callers., fails: [failed_requests]}
client: {profile: none}
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 1s, kill: primary, expect: {failed_requests: 0}}
  - {at: 6s, kill: primary}
expect: {failed_requests: at most 300}
