# Asked:   the health endpoint says 200 while every real request fails. Whom does the client believe?
# Why:     a client that trusts its probes over its requests takes the node back at each probe, and hurts its callers
#          again and again for as long as it lasts.
# Noticed: nothing; and the sick node gets one trial request now and then, not the whole traffic.
name: gray-primary
description: The primary fails every request while its health endpoint stays fine; callers stay on a backup.
tags: [gate]
asks: [failed_requests, relapses, attempts_per_request]
seed: 1
warmup: 1s
duration: 6s

client:
  health_check: {interval: 100ms, timeout: 100ms}

traffic:
  rate: 50/s

faults:
  - {at: 1s, for: 4s, gray: primary, status: 500}

expect:
  switchover: < 500ms
  relapses: == 0
  failed_requests: == 0
  switches: at most 3            # away, and at most once there and back
  attempts_per_request: < 1.05   # the sick node gets trials, not the traffic
