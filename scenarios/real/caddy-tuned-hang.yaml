# Asked:   the same freeze behind a tuned Caddy: how long do callers notice?
# Why:     a limit for the answer's headers turns silence into a failure, and that into a try elsewhere.
# Noticed: at most a second of waiting, by those who were on their way. No error.
# Survey:  `bascule survey` of this file misses an expectation under
#          - stall, truncate, trickle: an answer whose head has come is not asked for again, and the server stays in.
#          - kill-load-balancer, pause-load-balancer: there is only one (load-balancer-killed.yaml).
name: caddy-tuned-hang
description: Tuned Caddy, one of three servers frozen; callers wait for a second at most.
tags: [real]
requires: [caddy]
seed: 1
warmup: 1s
duration: 8s

services:
  - name: load-balancer
    port: 8100
    command: [caddy, run, --adapter, caddyfile, --config, caddy/tuned.Caddyfile]
    env:
      PORT: "$(port)"
      PRIMARY: "$(address.primary):$(port.primary)"
      BACKUP_1: "$(address.backup-1):$(port.backup-1)"
      BACKUP_2: "$(address.backup-2):$(port.backup-2)"
      HOME: "$(dir)"
      XDG_CONFIG_HOME: "$(dir)"
      XDG_DATA_HOME: "$(dir)"

client:
  direct: "http://127.0.0.1:8100"
  order: round-robin

traffic:
  rate: 100/s

faults:
  - {at: 2s, for: 5s, pause: primary}

expect:
  switchover: < 2s
  worst_latency: < 1500ms
  failed_requests: == 0
