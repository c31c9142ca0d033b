# Asked:   the primary dies while 2,000 requests a second arrive. Does even one of them fail?
# Why:     at this rate some requests are under way on the node when it dies and a few hundred more are due before
#          anybody could react. Each must go elsewhere by itself, and all at once: what takes turns here becomes a queue.
# Noticed: nothing but some milliseconds, also when the node is back and takes all of that over again.
name: kill-at-2000
description: The primary is killed at 2,000 requests a second and comes back; no request fails.
tags: [gate]
asks: [failed_requests]
seed: 1
warmup: 1s
duration: 7s

traffic:
  rate: 2000/s

faults:
  - {at: 2s, for: 2s, kill: primary}

expect:
  switchover: < 900ms
  failed_requests: == 0
  failback: < 2500ms
