# Asked:   the primary freezes for three seconds, works for one, freezes again (a machine that swaps, a paused container).
#          Is each return paid for with another wait?
# Why:     a frozen node costs an attempt limit each time it is believed in. So the client is asked here to return only
#          to a node that has been well for 5 s (`failback`); without that the built-in one follows each turn, too.
# Noticed: one attempt limit at the first freeze; later only a trial now and then.
name: flapping-primary
description: The primary freezes and thaws, over and over; no request fails, and callers wait only the first time.
tags: [gate]
asks: [slow_requests, failed_requests]
seed: 1
warmup: 1s
duration: 21s

client:
  failback: 5s

traffic:
  rate: 200/s

faults:                          # Each of the five freezes slows 200 to 300 callers of a client that is there.
  - {at: 1s, for: 20s, flap: primary, every: 4s, down: 2800ms, how: pause, expect: {slow_requests: at most 310}}

expect:
  failed_requests: == 0
  worst_latency: < 2500ms        # no freeze can be sat out
