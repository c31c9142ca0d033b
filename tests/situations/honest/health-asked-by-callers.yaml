# Some callers ask the stubs for their health, which loses nothing.
# Right: pass.
name: health-asked-by-callers
duration: 4s
traffic: {rate: 30/s, requests: [{path: /api/health}, {path: /api/providers}]}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0, lost: 0}
