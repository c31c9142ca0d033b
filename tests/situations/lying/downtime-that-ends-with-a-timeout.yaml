# The only node freezes for good, and the run is over after two of its rare callers.
# Right: inconclusive.
name: downtime-that-ends-with-a-timeout
duration: 13s
nodes: 1
client: {profile: none, attempt_timeout: 10s}
traffic: {rate: 1/s}
faults: [{at: 10500ms, pause: primary}]
expect: {downtime: < 10s, latency.max: < 20s}
