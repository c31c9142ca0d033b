# Answers are reset in their body. One is asked for again, and the other halves are told as successes.
# Right: fail.
name: client-takes-half-answers-and-tells-their-length
duration: 3s
client: {exec: [../../clients/half-reader, length]}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 1s, reset: primary, after_bytes: 260B}]
expect: {failed_requests: 0}
