# A slow disk is the backdrop, and every write waits for it longer than callers like.
# Right: inconclusive.
name: slow-disk-drowns-at-the-peak
duration: 8s
nodes: [{name: a, command: [../vault, $(address), $(port), $(dir)/a]}]
client: {profile: none}
traffic:
  rate: [5/s, {at: 2s, rate: 20/s}]
  requests: [{method: POST, path: /seats, body: {id: $(request)}}]
faults: [{at: 1s, disk: a, how: slow, by: 700ms}]
expect: {failed_requests: 0}
