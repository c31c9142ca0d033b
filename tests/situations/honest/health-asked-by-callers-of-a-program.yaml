# Some callers ask a client program for the health of the stubs, and it invents nothing.
# Right: pass.
name: health-asked-by-callers-of-a-program
duration: 4s
client: {exec: [/usr/bin/python3, ../../../clients/python/adapter.py]}
traffic: {rate: 30/s, requests: [{path: /api/health}, {path: /api/providers}]}
faults: [{at: 1s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0, lost: 0}
