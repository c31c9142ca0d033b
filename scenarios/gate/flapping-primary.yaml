# Asked:   the primary freezes for a second, works for two, freezes again (a machine that swaps, a paused container). Is
#          each return paid for with a second of waiting?
# Why:     a frozen node costs an attempt limit each time it is believed in. Ejections that grow, and trials instead of
#          traffic, keep the price from being paid over and over by everybody.
# Noticed: one attempt limit now and then, by those who were on their way.
name: flapping-primary
description: The primary freezes and thaws, over and over; no request fails, and the client does not follow each turn.
tags: [gate]
asks: [switches, failed_requests]
seed: 1
warmup: 1s
duration: 14s

traffic:
  rate: 200/s

faults:
  - {at: 2s, for: 9s, flap: primary, every: 3s, down: 1s, how: pause}

expect:
  failed_requests: == 0
  worst_latency: < 2s
  switches: at most 8
