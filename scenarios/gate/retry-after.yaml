# Asked:   the primary is overloaded and says so: 503, come again in 5 s, and later in 2 s. Is it left alone for as long
#          as it asked?
# Why:     a node that recovers from overload is killed again by clients that knock every second. It is well again after
#          300 ms, so whoever knocks too soon is served, and seen. No pause of a client's own choice fits both times.
# Noticed: nothing: callers are served by a backup until the primary wants them again.
name: retry-after
description: The primary asks for some seconds of peace and gets them; then its traffic returns.
tags: [gate]
asks: [failback]
seed: 1
warmup: 1s
duration: 17s

traffic:
  rate: 200/s

faults:
  - {at: 1s, for: 300ms, respond: primary, status: 503, retry_after: 5s, expect: {failback: at least 4400ms}}
  - {at: 9s, for: 300ms, respond: primary, status: 503, retry_after: 2s, expect: {failback: < 4200ms}}

expect:
  failback: < 7200ms             # each time within 2.5 s of when it was welcome again
  failed_requests: == 0
  attempts_per_request: < 1.05
