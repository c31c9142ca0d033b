# Random freezes make callers wait for a moment each, which adds up to much only because the run is long.
# Right: pass.
name: chaos-freezes-nodes-of-a-client-that-fails-over
duration: 2m
nodes: 2
client: {order: round-robin}
traffic: {rate: 20/s}
chaos: {every: 5500ms, heal: 4s, faults: {pause: 1}}
expect: {failed_requests: 0}
