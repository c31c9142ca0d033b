# The disk hangs for a server's own file; no caller writes.
# Right: inconclusive.
name: disk-hit-only-by-ticks
duration: 4s
nodes: [{name: a, command: [../vault, $(address), $(port), $(dir)/a, ticks]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 2s, disk: a}]
expect: {failed_requests: 0}
