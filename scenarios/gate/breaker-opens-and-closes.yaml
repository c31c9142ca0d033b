# Asked:   a quarter of the primary's answers are errors, its health endpoint is fine. Does the circuit breaker open, and
#          close again once the node is well?
# Why:     counting failures in a row never ends with a node that fails every fourth time. A breaker counts them in a
#          window, leaves the node alone for a while, and lets a few trials tell whether it is well.
# Noticed: nothing: a failed read is answered by another node.
name: breaker-opens-and-closes
description: A node that fails a quarter of its requests is left by a circuit breaker, and used again when it is well.
tags: [gate]
asks: [failback, switches]
seed: 1
warmup: 1s
duration: 12s

client:
  breaker: {failures: 5, window: 10s, open: 2s, trials: 3}

traffic:
  rate: 200/s

faults:
  - {at: 2s, for: 3s, respond: primary, status: 500, ratio: 25%}

expect:
  failed_requests: == 0
  failback: < 3s                 # one time of being open, three trials
  wrong_ejections: == 0
  switches: at most 30           # each trial that is answered is one there and back
