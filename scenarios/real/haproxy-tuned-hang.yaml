# Asked:   the same freeze behind a tuned HAProxy: how long do callers notice?
# Why:     HTTP checks ask the application, not the kernel: two that fail take the server out. What was sent there before
#          is sent to another one after a second of silence.
# Noticed: at most a second of waiting, by every third caller, until the checks have noticed. No error.
# Survey:  `bascule survey` of this file misses an expectation under
#          - stall, truncate, trickle: an answer whose head has come is not asked for again, and the server stays in.
#          - kill-load-balancer, pause-load-balancer: there is only one (load-balancer-killed.yaml).
name: haproxy-tuned-hang
description: Tuned HAProxy, one of three servers frozen; callers wait for a second at most.
tags: [real]
requires: [haproxy]
seed: 1
warmup: 1s
duration: 8s

services:
  - name: load-balancer
    port: 8093
    command: [haproxy, -db, -f, haproxy/tuned.cfg]
    env:
      PORT: "$(port)"
      PRIMARY: "$(address.primary):$(port.primary)"
      BACKUP_1: "$(address.backup-1):$(port.backup-1)"
      BACKUP_2: "$(address.backup-2):$(port.backup-2)"

client:
  direct: "http://127.0.0.1:8093"
  order: round-robin

traffic:
  rate: 100/s

faults:
  - {at: 2s, for: 5s, pause: primary}

expect:
  switchover: < 3s
  worst_latency: < 1500ms
  failed_requests: == 0
