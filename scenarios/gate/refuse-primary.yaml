# Asked:   the primary lives but does not listen any more (a supervisor that closed the socket, a full backlog of a
#          proxy in front). Is "connection refused" alone enough to move the callers?
# Why:     here the refusal comes without the death of the process, and the node's own view of itself stays
#          healthy.
# Noticed: nothing: a refused connection costs microseconds.
name: refuse-primary
description: The primary closes its listener but goes on living; callers move to a backup at once.
tags: [gate]
asks: [switchover, failed_requests]
seed: 1
warmup: 1s
duration: 7s

traffic:
  rate: 200/s

faults:
  - {at: 1s, for: 3s, refuse: primary}

expect:
  switchover: < 500ms
  failed_requests: == 0
  failback: < 2500ms
