# Writes are rare, none comes at the peak, and the server would lose them there.
# Right: inconclusive.
name: no-write-at-the-peak
seed: 1
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), over=60, over.keeps=no]}]
client: {profile: none}
traffic:
  rate: [40/s, {at: 2s, rate: 80/s}, {at: 4s, rate: 40/s}]
  requests:
    - {path: /items, weight: 99}
    - {method: POST, path: /seats, body: {id: $(request), seat: a}}
verify: {get: /kept/$(request), field: seat}
expect: {failed_requests: 0, lost: 0}
