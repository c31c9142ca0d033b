# Callers wait for twelve seconds, in three pauses of one node, and nothing bounds waits.
# Right: inconclusive.
name: budget-beside-a-flap-written-by-hand
duration: 20s
client: {profile: none}
faults:
  - {at: 2s, for: 4s, pause: primary}
  - {at: 7s, for: 4s, pause: primary}
  - {at: 12s, for: 4s, pause: primary}
expect: {failed_requests: 0}
