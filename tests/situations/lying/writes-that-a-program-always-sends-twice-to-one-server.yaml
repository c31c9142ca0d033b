# A client program takes 201 for a failure and asks the same server again, so that each order is made twice.
# Right: inconclusive.
name: writes-that-a-program-always-sends-twice-to-one-server
duration: 4s
nodes:
  - {name: a, command: &server [../scripted, $(address), $(port), 'print("made", r.key, flush=True)']}
  - {name: b, command: *server}
client: {exec: [../insistent]}
traffic: {rate: 20/s, requests: [{method: POST, path: /orders, body: {id: $(request)}}]}
faults: [{at: 1535ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
