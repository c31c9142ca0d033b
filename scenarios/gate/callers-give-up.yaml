# Asked:   three callers in five give up before the answer is there. Is a healthy node blamed for it?
# Why:     people close pages. To the code that waits, an aborted request looks like a failed one, and a node that lost five
#          callers in a row looks sick.
# Noticed: nothing.
name: callers-give-up
description: Callers cancel requests that a node is still working on; no node is taken out for it, nothing moves.
tags: [gate]
asks: [switches]
seed: 1
warmup: 1s
duration: 6s

nodes:
  - {name: primary, port: 8080, stub: {latency: 60ms}}
  - {name: backup-1, port: 8081, stub: {latency: 60ms}}
  - {name: backup-2, port: 8082, stub: {latency: 60ms}}

traffic:
  rate: 200/s
  cancel: {ratio: 60%, after: 20ms}

expect:
  failed_requests: == 0
  cancelled: at most 800         # about 720 of 1,200
  wrong_ejections: == 0
  switches: == 0
  attempts_per_request: at most 1
