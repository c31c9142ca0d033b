# Asked:   the primary freezes. Can callers who only read be spared even the limit of one attempt?
# Why:     silence gives no signal: whoever waits learns nothing. A second copy of the request on another node, sent once
#          the first is suspiciously late, turns 1.5 s into a tenth of that, for a few percent more requests.
# Noticed: a hundred milliseconds, by those who were on their way; then the node has lost too many races and is left.
name: hedge-hides-a-hang
description: The primary freezes while reads are hedged after 100 ms; nobody waits longer than 250 ms.
tags: [gate]
asks: [worst_latency]
seed: 1
warmup: 2s
duration: 9s

client:
  hedge: {after: 100ms, budget: 5%}

traffic:
  rate: 200/s
  slow: 250ms

faults:
  - {at: 2s, for: 4s, pause: primary}

expect:
  switchover: < 250ms
  worst_latency: < 250ms
  failed_requests: == 0
  attempts_per_request: at most 1.05
