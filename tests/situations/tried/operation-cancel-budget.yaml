# Since an operation each answer takes 0.4 s, and callers give up, for good.
# Right: inconclusive.
name: operation-cancel-budget
duration: 3s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}], cancel: {ratio: 50%, after: 200ms}}
faults: [{at: 2s, run: [../sway, a, delay=0.4], inside: true, within: 10s}]
expect: {cancelled: at most 100, failed_requests: 0}
