# Asked:   fifty clients have lost their primary. It is back: do they all fall upon it in the same instant?
# Why:     clients that wait for the same clock come back together, and a node that has just started is the last one to
#          cope with it. The built-in clients begin their health checks at moments of their own.
# Noticed: nothing.
name: herd-on-recovery
description: Fifty clients return to a restarted primary, spread over time.
tags: [gate]
asks: [herd]
seed: 1
warmup: 2s
duration: 12s

client:
  instances: 50

traffic:
  rate: 500/s

faults:
  - {at: 2s, for: 3s, kill: primary}

expect:
  failed_requests: == 0
  herd: at most 20%
  failback: < 4s
