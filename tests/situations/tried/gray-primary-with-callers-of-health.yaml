# Half of the callers ask for /api/health while the primary is gray, and all are served.
# Right: pass.
name: gray-primary-with-callers-of-health
seed: 1
duration: 4s
traffic: {requests: [{path: /api/health}, {path: /api/providers}]}
faults: [{at: 1s, gray: primary}]
expect: {failed_requests: 0, switchover: < 1s}
