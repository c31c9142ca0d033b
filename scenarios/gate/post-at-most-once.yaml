# Asked:   whatever becomes of the node that has a reservation in its hands, is it ever made twice?
# Why:     a POST that timed out may have been executed, or may be executed later, when the frozen node goes on. Only
#          one that certainly never left may be sent again. So some callers must get an error here: that is the price,
#          and an honest one, since a seat that is paid twice is worse than a question that is asked again.
# Noticed: errors for the requests that were under way when a node failed; never a second execution, never a success
#          that no node knows of.
name: post-at-most-once
description: Frozen, killed, failing after the commit, cut off in the answer - no POST is executed twice.
tags: [gate]
asks: [duplicates, lost]
seed: 1
warmup: 1s
duration: 14s

nodes:                           # answers take long enough that some are under way whenever a node dies
  - {name: primary, port: 8080, stub: {latency: 50ms}}
  - {name: backup-1, port: 8081, stub: {latency: 50ms}}
  - {name: backup-2, port: 8082, stub: {latency: 50ms}}

client:
  failback: sticky               # so that the node that serves stays the one that is hit

traffic:
  rate: 100/s
  requests:
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}

faults:                          # each hits the node that serves at that moment
  - {at: 1s, for: 5500ms, pause: current}   # longer than a limit of 5 s
  - {at: 7700ms, for: 800ms, kill: current} # well after a probe has brought the primary back
  - {at: 9s, for: 300ms, respond: current, status: 500, after_commit: true}
  - {at: 10s, for: 300ms, truncate: current, after_bytes: 10B}
  - {at: 11s, for: 300ms, respond: current, status: 502, after_commit: true}
  - {at: 12s, for: 300ms, respond: current, status: 503, after_commit: true}
  - {at: 13s, for: 300ms, respond: current, status: 504, after_commit: true}

expect:
  duplicates: == 0
  lost: == 0
  success_ratio: at least 60%    # 1.5 s of silence on a frozen node, and a handful for each of the others
  latency.max: < 7s              # how long a write may wait is not the question
