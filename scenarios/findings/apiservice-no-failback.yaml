# Asked:   the primary is back after 1 s. When does the documented client use it again?
# Why:     it looks at failed nodes only every 30 s, and even then stays where it is until something fails there.
# Noticed: measured: the primary is well from 2 s on and serves nothing until the end; with the backup far away, every
#          caller pays for that until something fails there too. The run ends before the first probe; with
#          `--set client.health_check.interval=500ms` one sees that a good probe changes nothing.
name: apiservice-no-failback
description: The documented client does not return to a primary that is well again.
tags: [finding]
known_issue:
  why: Nothing ever moves the client back to the node it prefers; a good probe of it should.
  fails: [failback]
seed: 1
warmup: 1s
duration: 6s

client:
  profile: apiservice

traffic:
  rate: 50/s

faults:
  - {at: 1s, for: 1s, kill: primary}

expect:
  failback: < 3s
