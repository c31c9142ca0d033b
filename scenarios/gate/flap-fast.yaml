# Asked:   the primary dies and comes back, every 600 ms (a crash loop under a keen supervisor). Does the client follow
#          each turn?
# Why:     each return looks like good news. A client that believes every one of them sends its traffic into the next
#          death, over and over; one that waits a little longer after each ejection lets the node flap alone.
# Noticed: nothing but a few milliseconds, and few moves.
name: flap-fast
description: The primary is killed and started again every 600 ms; callers are served, and not sent to and fro.
tags: [gate]
asks: [switches, failed_requests]
seed: 1
warmup: 1s
duration: 16s

client:
  health_check: none             # What checks make of a flap is asked by flap-under-keen-checks.

traffic:
  rate: 200/s

faults:
  # Out of step with whole seconds, or a pause that never grows might always end while the node is down.
  - {at: 1s, for: 14s, flap: primary, every: 600ms, down: 100ms}

expect:                          # no switchover: a down phase is over before callers could be seen undisturbed for a second
  failed_requests: == 0
  outage: < 500ms
  switches: at most 11           # a pause that doubles makes up to ten, one that stays at a second about twenty
