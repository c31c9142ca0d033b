# Asked:   the primary stops dead but its kernel lives on (SIGSTOP: a long collection, a frozen machine). How long
#          until callers are served elsewhere?
# Why:     the hard case. Connections are still accepted, keep-alive is still acknowledged, and no error ever comes:
#          only the limit that a client sets for one attempt (1.5 s here) ends the silence. The requests that still wait
#          there have to be moved then, or the last of them ends after 3 s.
# Noticed: the requests of the first 1.5 s are late, none fails, and nobody pays that price a second time.
name: pause-primary
description: The primary freezes without closing anything; callers are served by a backup in under 2 s.
tags: [gate]
asks: [switchover, failed_requests]
seed: 1
warmup: 1s
duration: 8s

traffic:
  rate: 200/s

faults:
  - {at: 1s, for: 4s, pause: primary}

expect:
  switchover: < 2s
  failed_requests: == 0
  known_bad: == 0
