# The order names the node that serves, and a brief freeze is all else.
# Right: inconclusive.
name: stutter-beside-an-order-to-stay
duration: 3s
traffic: {rate: 40/s}
faults: [{at: 1s, switch_to: primary}, {at: 2s, for: 200ms, pause: primary}]
expect: {failed_requests: 0}
