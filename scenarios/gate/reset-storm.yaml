# Asked:   every connection to the primary is reset, open ones and new ones, health checks too (a broken middlebox, a
#          proxy that crashes and crashes again). Do callers leave at once, and stay away?
# Why:     the port answers, so a client that asks no more than "can I connect?" comes back for more at every check. And
#          a reset in the middle of a request is an error that a GET can survive without its caller noticing.
#          A node that is left again after one request costs too little to miss a bound here.
# Noticed: nothing but a few milliseconds.
name: reset-storm
description: Connections to the primary are reset as soon as they are made; callers are served by a backup at once.
tags: [gate]
asks: [switchover, relapses, attempts_per_request]
seed: 1
warmup: 1s
duration: 7s

traffic:
  rate: 200/s

faults:
  - {at: 1s, for: 4s, reset: primary}

expect:
  switchover: < 500ms
  failed_requests: == 0
  attempts_per_request: < 1.05   # one retry for those under way, and a trial now and then
  relapses: == 0
