# An answer that stalls under TLS keeps callers waiting beyond their bound.
# Right: fail.
name: tls-answer-stalls
duration: 5s
nodes:
  - {name: a, stub: {tls: true}}
  - {name: b, stub: {tls: true}}
traffic: {rate: 3/s, requests: [{path: /api/providers}]}
faults: [{at: 1500ms, stall: a}]
expect: {failed_requests: 0, latency.max: < 1s}
