# Asked:   the primary's connections are reset in the middle of each answer. Is that an error for the caller?
# Why:     "connection refused" is handled by everybody, "connection reset" in the middle of an answer by few: it comes
#          from another place of the code, after the status was fine. (The client ejects late here, so that many meet it.)
# Noticed: nothing: a read is answered in full by another node.
name: reset-mid-answer
description: Answers of the primary end in a reset within their body; each read is answered by another node.
tags: [gate]
asks: [failed_requests]
seed: 1
warmup: 1s
duration: 6s

client:
  eject_after: 20
  health_check: none

traffic:
  rate: 100/s

faults:
  - {at: 1s, for: 3s, reset: primary, after_bytes: 260B}   # The head has about 160 bytes, and the body 200.

expect:
  switchover: < 1s
  failed_requests: == 0
  corrupted: == 0
