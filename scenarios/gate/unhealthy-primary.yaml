# Asked:   the primary's health endpoint says 503 while its requests still work (it drains before a stop, its disk is
#          full). Is it left before it fails?
# Why:     the node knows more about itself than its callers do. A check that asks for something cheaper than the
#          health endpoint, or is content with a connection, does not hear it.
# Noticed: nothing: two checks, and the traffic is elsewhere.
name: unhealthy-primary
description: The primary reports itself sick but goes on working; its traffic moves to a backup without an error.
tags: [gate]
asks: [share.primary]
seed: 1
warmup: 1s
duration: 17s

traffic:
  rate: 100/s

faults:
  - {at: 1s, for: 16s, unhealthy: primary, expect: {detection: < 4s}}

expect:
  failed_requests: == 0
  share.primary: at most 30%     # left within 4 s; a client that takes turns and never leaves gives it a third
