# Asked:   the same freeze behind an nginx that waits for half a second only: how long do callers notice?
# Why:     passive checks are enough if the limit is short: the first request that waited for that long takes the server
#          out, for all workers (`zone`), and goes to the next one. Every `fail_timeout` (5 s) another one pays to look again.
# Noticed: at most half a second of waiting, by those who were on their way. The freeze ends before `fail_timeout`: a
#          longer one needs `relapses`.
# Survey:  `bascule survey` of this file misses an expectation under
#          - stall, truncate, trickle: an answer whose head has come is not asked for again, and the server stays in.
#          - kill-load-balancer, pause-load-balancer: there is only one (load-balancer-killed.yaml).
name: nginx-tuned-hang
description: Tuned nginx, one of three servers frozen; callers wait for half a second at most.
tags: [real]
requires: [nginx]
seed: 1
warmup: 1s
duration: 7s

services:
  - name: load-balancer
    port: 8096
    command:
      - sh
      - nginx/start
      - nginx/tuned.conf
      - "$(dir)"
      - "$(port)"
      - "$(address.primary):$(port.primary)"
      - "$(address.backup-1):$(port.backup-1)"
      - "$(address.backup-2):$(port.backup-2)"

client:
  direct: "http://127.0.0.1:8096"
  order: round-robin

traffic:
  rate: 100/s

faults:
  - {at: 2s, for: 4500ms, pause: primary}

expect:
  switchover: < 2s
  worst_latency: < 850ms
  failed_requests: == 0
