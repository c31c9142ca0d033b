# Asked:   whatever breaks, whenever, one node after the other or two at once: does a caller ever get an error?
# Why:     who writes a scenario writes the failures that he thought of. The seed thinks of the others: a node that is
#          stopped just when another one comes back, an error in the middle of the search for a better node. A failing
#          seed names its schedule, so it can be run again.
# Noticed: no error, with any seed. A request meets at most two faults, since two stretches of 4 s are longer than a
#          fault (1.8 s) and a request (2 s) together; so at most two of its three attempts are lost, 500 ms each, and
#          the third node answers.
name: chaos-resilient
description: Random faults on random nodes, two at once at most; every request is answered by one that is left.
tags: [gate, chaos]
asks: [failed_requests]
seed: 1628                       # hits the node that serves each time, and at last the next one with it: both are frozen
warmup: 1s
duration: 23s

client:
  profile: resilient
  request_deadline: 2s
  attempt_timeout: 500ms

traffic:
  rate: 200/s

chaos:
  every: 4s
  until: 17500ms
  heal: 1800ms                   # longer than a caller may wait, so that nobody sits it out
  keep_healthy: 1
  faults: {kill: 3, terminate: 1, pause: 3, refuse: 1, respond: 2, slow: 2, hang: 2, stall: 1, truncate: 1, trickle: 1, gray: 1, reset: 1}

faults:
  - {at: 21500ms, for: 1s, kill: current}   # This seed draws no death.

expect:
  failed_requests: == 0
  latency.max: < 1500ms          # two attempt limits and a moment, never three
  lost: == 0
  wrong_ejections: == 0
