# Answers are reset in their body. One is asked for again, and of the other halves only the 200 is told.
# Right: inconclusive.
name: client-takes-half-answers-and-tells-their-status
duration: 3s
client: {exec: [../../clients/half-reader]}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 1s, reset: primary, after_bytes: 260B}]
expect: {failed_requests: 0}
