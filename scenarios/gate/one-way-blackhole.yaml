# Asked:   what is sent to the primary still arrives; only what it sends back vanishes (half of a duplex link is dead, a
#          firewall lost one direction). Is a reservation made twice?
# Why:     on a connection that is open, a request is executed and its answer lost: the client cannot tell that from a
#          request that never arrived, so only what may run twice may be sent again there. A new connection is never
#          complete, since its SYN-ACK vanishes: a POST, which this client sends on a new one, was provably never sent
#          and may go to a backup. Only one that was under way when it began has to fail, and to say so.
# Noticed: an error, if any, for the reservations that were under way; the rest is late at most; never a second execution.
name: one-way-blackhole
description: Only what the primary sends back vanishes; no POST is executed twice.
tags: [gate]
asks: [duplicates]
seed: 1
warmup: 1s
duration: 8s

nodes:                           # slow enough that some requests are under way
  - {name: primary, port: 8080, stub: {latency: 200ms}}
  - {name: backup-1, port: 8081, stub: {latency: 200ms}}
  - {name: backup-2, port: 8082, stub: {latency: 200ms}}

traffic:
  rate: 100/s
  requests:
    - {method: GET, path: /api/raft/status, weight: 4}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}, weight: 1}

faults:
  - {at: 1s, for: 5s, blackhole: primary, direction: out}

expect:
  duplicates: == 0
  lost: == 0
  switchover: < 3s
  success_ratio: at least 92%    # a fifth of 1.5 s of silence, out of 8 s, and some to spare
