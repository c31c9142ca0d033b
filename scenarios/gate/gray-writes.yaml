# Asked:   the primary's health endpoint says 200 five times a second while every request fails, half of which are
#          reservations. How many of them does it cost?
# Why:     a failed read is asked again elsewhere and nobody notices. A reservation that met a 500 may have been made, so its
#          caller gets the 500: one, when the node fails, and then one for each time that it is believed to be well again.
#          Whoever believes a health check that sees nothing believes it five times a second.
# Noticed: an error for a handful of reservations.
name: gray-writes
description: All requests fail on a node that calls itself healthy; its health checks bring no reservation back to it.
tags: [gate]
asks: [failed_requests]
seed: 1
warmup: 1s
duration: 9s

client:
  health_check: {interval: 200ms, timeout: 100ms}

traffic:
  rate: 100/s
  requests:
    - {method: GET, path: /api/raft/status}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}

faults:
  - {at: 1s, for: 6s, gray: primary, status: 500}

expect:
  failed_requests: at most 6
  attempts_per_request: < 1.05   # Who sends every reservation again fails none, and has not left the node.
  duplicates: == 0
  lost: == 0
