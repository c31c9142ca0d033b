# Since an operation the answers are empty lists; there is no warm-up.
# Right: inconclusive.
name: operation-no-warmup-empties-plain
duration: 6s
warmup: 0s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults:
  - {at: 3s, run: [../sway, a, 'body=[]'], settle: 2s, inside: true}
expect: {failed_requests: 0}
