# Asked:   the link to the primary is so full that 100 bytes a second get through. Later the answers of the node that
#          serves begin at once, and creep. When does the client have enough?
# Why:     in the second case something arrives all the time, so a limit on silence never runs out. Only a limit for the
#          whole attempt, body included, notices that such an answer takes 20 s.
# Noticed: each time the requests of the first 1.5 s are late, none fails, and later ones are as quick as ever.
name: throttled-node
description: The primary's answers creep at 100 bytes a second; callers are served by a backup after one attempt limit.
tags: [gate]
asks: [switchover]
seed: 1
warmup: 1s
duration: 13s

traffic:
  rate: 100/s

faults:
  - {at: 1s, for: 4s, throttle: primary, rate: 100B/s}
  - {at: 8s, for: 4s, trickle: current, rate: 10B/s}

expect:
  switchover: < 2500ms
  failed_requests: == 0
  known_bad: == 0
