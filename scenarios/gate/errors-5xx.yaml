# Asked:   the primary answers, but only with server errors. Do callers get them, or an answer from another node?
# Why:     500, 502, 503 and 504 come from different layers of a real stack; a client must move on all of them, not
#          only on the one that its author had in mind.
# Noticed: nothing: each request that meets an error is answered by another node.
name: errors-5xx
description: The primary answers every request with some 5xx; callers see none of them.
tags: [gate]
asks: [failed_requests]
seed: 1
warmup: 1s
duration: 13s

traffic:
  rate: 200/s

faults:                          # one for each, since a client that ejects at once meets only the first of a list
  - {at: 1s, for: 1500ms, respond: current, status: 500}
  - {at: 4s, for: 1500ms, respond: current, status: 502}
  - {at: 7s, for: 1500ms, respond: current, status: 503}
  - {at: 10s, for: 1500ms, respond: current, status: 504}

expect:
  switchover: < 500ms
  failed_requests: == 0
  wrong_ejections: == 0
