# Asked:   the operator moves the client to another node while all is well. Does it go, and does it stay?
# Why:     before maintenance somebody presses that button. A client that drifts back to its favourite a second later
#          has not obeyed; one that drops what is under way has not been asked to.
# Noticed: nothing.
name: manual-switch
description: The operator moves the traffic to backup-1; it arrives at once, stays there, and no caller notices.
tags: [gate]
asks: [switch_time, share.backup-1]
seed: 1
warmup: 1s
duration: 5s

nodes:                           # slow enough that some requests are under way
  - {name: primary, port: 8080, stub: {latency: 50ms}}
  - {name: backup-1, port: 8081, stub: {latency: 50ms}}
  - {name: backup-2, port: 8082, stub: {latency: 50ms}}

traffic:
  rate: 200/s

faults:
  - {at: 1s, switch_to: backup-1}

expect:
  switch_time: < 500ms
  share.backup-1: at least 75%   # 4 s of 5 s
  failed_requests: == 0
  latency.max: < 500ms
