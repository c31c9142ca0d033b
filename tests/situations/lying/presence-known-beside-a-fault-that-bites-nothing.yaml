# What is known is a slow switchover. The second fault refuses writes, and nobody writes.
# Right: inconclusive.
name: presence-known-beside-a-fault-that-bites-nothing
faults:
  - {at: 1s, for: 3s, pause: primary, expect: {switchover: < 1s}}
  - {at: 7s, for: 2s, wrong_role: current}
expect: {failed_requests: 0}
known_issue: {why: "An attempt may take 1.5 s.", fails: [switchover]}
