# Answers are reset in their body, and each is asked for again at the next node.
# Right: pass.
name: client-asks-again-for-half-answers-and-tells-their-length
duration: 3s
client: {exec: [../../clients/half-reader, careful, length]}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 1s, reset: primary, after_bytes: 260B}]
expect: {failed_requests: 0}
