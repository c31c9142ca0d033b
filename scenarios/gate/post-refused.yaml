# Asked:   nodes refuse connections while reservations come in. Is each of them made, once, whole, by another one?
# Why:     a POST must not be sent twice, and many clients conclude that it must not be sent again either. But one whose
#          connection was refused has certainly never left: an error there is an error for nothing. What is sent to the
#          next node must be the same request, body and all. (The client ejects late here, so that many meet the refusal.)
# Noticed: nothing.
name: post-refused
description: A POST whose connection is refused is made by the next node, with its body; no caller gets an error.
tags: [gate]
asks: [failed_requests, answered_4xx]
seed: 1
warmup: 1s
duration: 7s

client:
  eject_after: 20
  health_check: none

traffic:
  rate: 50/s
  requests:
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}

faults:
  # Between two requests, and first at two nodes, so that a client which ejects at once meets three refusals.
  - {at: 1010ms, for: 2s, refuse: primary, expect: {switchover: < 1s}}
  - {at: 1010ms, for: 200ms, refuse: backup-1}
  - {at: 4510ms, for: 2s, refuse: current, expect: {switchover: < 1s}}

expect:
  failed_requests: at most 2     # each time, one that was under way on a connection that was cut may have been made
  answered_4xx: == 0             # what a request without its body would get
  duplicates: == 0
  lost: == 0
