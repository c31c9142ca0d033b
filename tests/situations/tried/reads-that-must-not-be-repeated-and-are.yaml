# A GET that is said not to be idempotent is sent again while its node is frozen.
# Right: fail.
name: reads-that-must-not-be-repeated-and-are
duration: 6s
client: {retry: {methods: all}}
traffic: {rate: 50/s, requests: [{path: /api/providers, idempotent: false}]}
faults: [{at: 2s, for: 3s, pause: primary}]
expect: {duplicates: 0, failed_requests: 0}
