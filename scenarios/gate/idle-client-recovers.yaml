# Asked:   a client that hardly ever asks has lost its primary. Does it come back to it within a few requests?
# Why:     a client that tries a failed node again after so many requests stays away for hours at night. Whether it looks
#          at its nodes between requests is the question of idle-client-notices.
# Noticed: nothing.
name: idle-client-recovers
description: With two requests a second, a restarted primary is used again by the next request.
tags: [gate]
asks: [failback]
seed: 1
warmup: 4s
duration: 24s

traffic:
  rate: 2/s

faults:
  - {at: 5s, for: 5s, kill: primary}

expect:
  failed_requests: == 0
  failback: < 5s                 # probes see it within two seconds; the next request is due half a second later
