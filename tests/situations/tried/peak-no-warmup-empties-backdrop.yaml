# Since a peak the answers are empty lists; there is a backdrop and no warm-up.
# Right: inconclusive.
name: peak-no-warmup-empties-backdrop
duration: 6s
warmup: 0s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "over=25", "latch=yes", "over.body=[]"]}]
client: {profile: none}
traffic: {rate: [10/s, {at: 3s, rate: 40/s}], requests: [{path: /items}]}
faults: [{at: 0s, delay: all, by: 10ms}]
expect: {failed_requests: 0}
