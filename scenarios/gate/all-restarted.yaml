# Asked:   an operator finds everything dead and starts it again by hand, all at once. When does service return?
# Why:     the nodes come up one after the other, some milliseconds apart, while everybody who waited asks again. A client
#          that was out of nodes must notice each of them without being told.
# Noticed: quick, true errors while nothing lives; then service from whichever node is up first.
name: all-restarted
description: All nodes are killed for good and restarted together 2 s later; service is back at once.
tags: [gate]
asks: [failed_requests, outage]
seed: 1
warmup: 1s
duration: 7s

traffic:
  rate: 200/s

faults:
  - {at: 1s, kill: all}
  - {at: 3s, restart: all}
  - {at: 5s, kill: [primary, backup-1]}   # Was the last one noticed, too?

expect:
  failed_requests: == 0          # but for the unavoidable ones
  unavoidable: at least 200
  outage: < 3500ms               # 2 s of darkness, the start of three processes, and little else
  latency.max: < 5s
