# Asked:   the client's first choice dies before it has had any request. Is its very first caller served?
# Why:     a client learns from what it has seen; here it has seen no answer yet. A program is started while all nodes
#          live, so whether it can start without the first one is not judged.
# Noticed: nothing.
name: cold-start-dead-primary
description: The primary is down before the first request; the first caller is served by a backup.
tags: [gate]
asks: [switchover, failed_requests]
seed: 1
warmup: 0s
duration: 4s

traffic:
  rate: 200/s

faults:
  - {at: 0s, kill: primary}

expect:
  switchover: < 1s
  failed_requests: == 0
  share.primary: < 5%
