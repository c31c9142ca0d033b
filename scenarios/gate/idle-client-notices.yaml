# Asked:   a client asks once in four seconds. Its primary freezes in between: who finds out, the health checks or the
#          next caller?
# Why:     many clients look at their nodes only when a request passes by. Then the first caller after a quiet night pays
#          for everything that has happened in it.
# Noticed: nothing.
name: idle-client-notices
description: With a request every four seconds, a frozen primary is known before the next caller asks.
tags: [gate]
asks: [latency.max]
seed: 1
warmup: 8s
duration: 20s

traffic:
  rate: 0.25/s

faults:
  # Just after a request, and for three more, so that a client which takes turns with its nodes meets it, too.
  - {at: 4300ms, for: 13s, pause: primary}

expect:
  failed_requests: == 0
  latency.max: < 400ms           # less than a health check that the caller waits for
