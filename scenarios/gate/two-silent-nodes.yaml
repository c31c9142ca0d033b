# Asked:   two of three nodes freeze, and no health check tells. Does the limit of a request hold for all of its attempts?
# Why:     a limit for each attempt says little about the whole: three times 4.5 s are 13.5 s, and the caller was promised
#          4.5. What is left has to be shared among the nodes that are left.
# Noticed: the requests of the first 1.5 s are late, by up to 3 s; none fails.
name: two-silent-nodes
description: Two frozen nodes and no health checks; every request is answered by the third before its deadline.
tags: [gate]
asks: [latency.max]
seed: 1
warmup: 1s
duration: 12s

client:
  attempt_timeout: 4500ms        # as long as the deadline
  health_check: none

traffic:
  rate: 50/s

faults:
  - {at: 1s, for: 9s, pause: [primary, backup-1]}

expect:
  failed_requests: == 0
  latency.max: < 4500ms
