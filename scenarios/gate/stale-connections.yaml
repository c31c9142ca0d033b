# Asked:   the nodes close idle connections, and the client hears of it 8 s late (a gateway in between keeps its side
#          open). Is a request on such a connection lost? (Who is blamed is asked by keepalive-race.)
# Why:     a pooled connection that looks open may be gone. What is sent on it comes back as a reset, which says nothing about
#          the node: a new connection would work. For a reservation it is worse, since nobody knows whether it was read: it
#          belongs on a new connection in the first place.
# Noticed: nothing.
name: stale-connections
description: Pooled connections are dead without looking it; no request fails, none runs twice.
tags: [gate]
asks: [failed_requests]
seed: 1
warmup: 3s
duration: 21s

nodes:
  - {name: primary, port: 8080, stub: {idle_close: 1s}}
  - {name: backup-1, port: 8081, stub: {idle_close: 1s}}
  - {name: backup-2, port: 8082, stub: {idle_close: 1s}}

traffic:
  rate: 0.4/s                    # a request every 2.5 s: each meets a connection that the node has closed
  requests:
    - {method: GET, path: /api/raft/status, weight: 1}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}, weight: 1, right: [200, 201]}

faults:
  # So early that the first to meet such a connection is a reservation: a read would clear it away.
  - {at: 500ms, for: 17500ms, slow_close: all, by: 8s}   # longer than a round of a client that takes turns

expect:
  failed_requests: == 0
  duplicates: == 0
  lost: == 0
