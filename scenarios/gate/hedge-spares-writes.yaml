# Asked:   some answers of the primary are slow while reads are hedged. Is a reservation ever hedged, too?
# Why:     a second copy of a read costs a little; a second copy of a reservation is a second seat. Nothing has failed here:
#          a client that makes two of one does so on a day on which all is well.
# Noticed: slow reservations now and then; none is made twice. (What reads gain is asked by hedge-hides-a-hang.)
name: hedge-spares-writes
description: With hedging on, a slow POST is waited for; none is executed twice.
tags: [gate]
asks: [duplicates]
seed: 1
warmup: 1s
duration: 6s

client:
  hedge: {after: 50ms, budget: 20%}

traffic:
  rate: 100/s
  requests:
    - {method: GET, path: /api/raft/status, weight: 4}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}, weight: 1}

faults:
  - {at: 1s, for: 4s, slow: primary, by: 300ms, ratio: 10%}

expect:
  failed_requests: == 0
  duplicates: == 0
  lost: == 0
