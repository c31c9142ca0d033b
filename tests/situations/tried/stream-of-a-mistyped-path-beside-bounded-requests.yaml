# A stream's path is mistyped in a short run; only requests are bounded.
# Right: inconclusive.
name: stream-of-a-mistyped-path-beside-bounded-requests
duration: 3s
traffic: {rate: 40/s, streams: [{kind: sse, path: /nope, interval: 100ms}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
