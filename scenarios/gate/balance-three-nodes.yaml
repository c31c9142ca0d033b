# Asked:   load is spread over three nodes and one of them dies. Do the others take its share, and does it get it back?
# Why:     with every node in use each failure hits a third of the callers at once, and a node that returns must not be
#          forgotten. Whether its share grows gently is not judged.
# Noticed: nothing: what was on its way to the dead node is answered by another one.
name: balance-three-nodes
description: Round-robin over three nodes survives the death of one; all three serve, before and after.
tags: [gate]
asks: [failed_requests, share.backup-1]
seed: 1
warmup: 1s
duration: 12s

client:
  order: round-robin
  slow_start: 2s

traffic:
  rate: 300/s

faults:
  - {at: 3s, for: 2s, kill: backup-1}

expect:
  switchover: < 1s
  failed_requests: == 0
  share.primary: at least 25%
  share.backup-1: at least 15%   # two seconds away, then two seconds of slow start
  share.backup-2: at least 25%
