# After a peak of one second the server says 503 for good; the budget is meant for the peak.
# Right: inconclusive.
name: peak-sticks-backdrop-for-good
duration: 6s
nodes:
  - {name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "over=30", "latch=yes", "over.status=503"]}
  - {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b]}
client: {profile: none}
traffic: {rate: [10/s, {at: 1s, rate: 40/s}, {at: 2s, rate: 10/s}], requests: [{path: /items}]}
faults: [{at: 0s, delay: all, by: 10ms}]
expect: {failed_requests: at most 80}
