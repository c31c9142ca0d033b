# Asked:   does the harness see that a client without any failover did not switch, although all is well at the end?
# Why:     profile `none` merely waits until its node is back after 7 s. A definition of recovery that only looks for
#          the next good answer calls that "switched in 7 s", or, with an eye on the end of the run, a pass.
# Noticed: 7 s of errors.
name: none-killed
description: A client without failover, its only node killed and back after 7 s, must fail.
tags: [canary]
must: fail
seed: 1
warmup: 1s
duration: 10s

client:
  profile: none

traffic:
  rate: 100/s

faults:
  - {at: 1s, for: 7s, kill: primary}

expect:
  switchover: < 5s               # alone, so that no other bound can fail in its place
