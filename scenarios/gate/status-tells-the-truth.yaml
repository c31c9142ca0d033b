# Asked:   nodes die, freeze, fail every request and come back. When somebody asks the client what it thinks of them,
#          for how long is the answer wrong?
# Why:     a page shows what its client says of the nodes, and an operator acts on it. A client may well serve its callers
#          and still tell for minutes that a dead backup is healthy, or that a node is gone which has long been back.
# Noticed: nothing; and whoever reads the status sees each change within seconds.
name: status-tells-the-truth
description: The status that the client gives of its nodes follows the truth through kill, pause, gray and restart.
tags: [gate]
asks: [status_stale]
seed: 1
warmup: 1s
duration: 20s

traffic:
  rate: 100/s

faults:
  - {at: 1200ms, for: 3s, kill: primary}
  - {at: 6200ms, for: 4s, pause: primary}
  - {at: 7200ms, for: 4s, kill: backup-2}     # nobody asks it anything: only probes can tell
  - {at: 12200ms, restart: primary}
  - {at: 15200ms, gray: primary}              # for longer than the bound

expect:
  status_stale: < 3500ms         # two probes, 1.1 s apart at most, and up to a second until the client is asked again
  wrong_ejections: == 0
  failed_requests: == 0
