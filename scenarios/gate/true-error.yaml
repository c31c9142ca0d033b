# Asked:   no node can do what a caller wants, and each says something else: 500, 502, 503. Which of these is he told?
# Why:     whoever looks for the cause begins with that error. A client that keeps the first one sends him to a node that
#          had nothing to do with how it ended. An error of a program's own making is not judged.
# Noticed: errors for as long as all nodes answer so: that of the node that was asked last.
name: true-error
description: Every node fails with another status; each caller is told the last error that was met.
tags: [gate]
asks: [wrong_errors]
seed: 1
warmup: 1s
duration: 6s

traffic:
  rate: 100/s

faults:
  - {at: 2s, for: 2s, respond: primary, status: 500}
  - {at: 2100ms, for: 2s, respond: backup-1, status: 502}
  - {at: 2200ms, for: 2s, respond: backup-2, status: 503}   # from here to 4 s all of them do

expect:
  wrong_errors: == 0
  unavoidable: at most 200       # the 180 of those 1.8 s, and a tenth to spare
  failed_requests: == 0          # all others are answered
