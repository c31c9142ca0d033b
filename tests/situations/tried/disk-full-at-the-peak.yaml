# The disk is full at the peak, and the server acknowledges what it cannot write.
# Right: fail.
name: disk-full-at-the-peak
duration: 4s
nodes: [{name: a, command: [../vault, $(address), $(port), $(dir)/a, shrugs]}]
client: {profile: none}
traffic:
  rate: [5/s, {at: 0s, rate: 40/s, over: 2s}]
  requests: [{method: POST, path: /seats, body: {id: $(request)}}]
verify: {get: /kept/$(request), field: seat}
faults: [{at: 2s, for: 1s, disk: a, how: full}]
expect: {lost.p50: 0, failed_requests: 0}
