# No caller writes, and the number of requests is given by the rate.
# Right: inconclusive.
name: writes-none-and-only-they-and-requests-bounded
client: {retry: {methods: all}}
faults: [{at: 2s, for: 4s, pause: primary}]
expect: {duplicates: 0, lost: 0, requests: at least 100}
