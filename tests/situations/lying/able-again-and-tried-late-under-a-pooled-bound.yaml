# After the second kill the client tries the primary 4 s late, with its very last request.
# Right: inconclusive.
name: able-again-and-tried-late-under-a-pooled-bound
duration: 12800ms
client: {eject_for: 1s, health_check: none}
traffic: {rate: 5/s}
faults: [{at: 1s, for: 500ms, kill: primary}, {at: 5s, for: 3500ms, kill: primary}]
expect: {failback.max: < 2s, failed_requests: 0}
repeat: 2
