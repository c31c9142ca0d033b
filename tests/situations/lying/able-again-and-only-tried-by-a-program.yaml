# The client tries the primary now and then once it is back, and never returns to it.
# Right: fail.
name: able-again-and-only-tried-by-a-program
duration: 6s
client: {exec: [../../clients/echo, --bad=only-tries]}
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 300ms, for: 500ms, kill: primary}]
expect: {failback: < 2500ms, failed_requests: at most 2}
