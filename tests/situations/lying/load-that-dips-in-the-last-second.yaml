# The load falls just under the capacity in the last second, so that the queue no longer seems to grow.
# Right: inconclusive.
name: load-that-dips-in-the-last-second
duration: 7s
nodes: [{name: a, stub: {capacity: 100/s}}]
client: {profile: none, request_deadline: 20s}
traffic: {rate: [50/s, {at: 1s, rate: 130/s}, {at: 6s, rate: 95/s}]}
expect: {latency.max: < 5s}
