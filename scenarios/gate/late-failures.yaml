# Asked:   some reservations hang on the primary. It is taken out, is well again and comes back; then their time is up,
#          one after the other. Is it taken out for each of them once more?
# Why:     what an attempt says is as old as the attempt. A client that counts failures when they arrive, and not by when
#          they were begun, throws a healthy node out for an illness that is over.
# Noticed: an error for the reservations that hung.
name: late-failures
description: Failures that were begun before their node was healed come in after its return, and eject it no more.
tags: [gate]
asks: [share.primary, switches]
seed: 1
warmup: 1s
duration: 9s

client:
  request_deadline: 12s          # shared by three nodes ...
  attempt_timeout: 4s            # ... so that the node is back before an attempt is over
  health_check: {interval: 200ms, timeout: 500ms}

traffic:
  rate: 100/s
  requests:
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}

faults:
  - {at: 995ms, for: 100ms, hang: primary}          # ten reservations each, which are never answered:
  - {at: 1995ms, for: 100ms, hang: primary}         # callers learn it at 5, 6 and 7 s
  - {at: 2995ms, for: 100ms, hang: primary}
  - {at: 3300ms, for: 500ms, unhealthy: primary}    # taken out for this, and back by 5 s

expect:
  share.primary: at least 65%    # all but a second or two; taken out again it has less than half
  switches: at most 4            # away and back, and perhaps a trial
  wrong_ejections: == 0
  failed_requests: at most 40    # those thirty, and some to spare
  duplicates: == 0
