# A sticky client leaves its node for good 0.9 s before the end, and failback passes.
# Right: inconclusive.
name: failback-of-a-sticky-client-that-leaves-in-the-last-second
client: {failback: sticky, health_check: none}
faults: [{at: 7600ms, for: 1s, hang: primary}]
expect: {failback: < 1s, failed_requests: 0}
