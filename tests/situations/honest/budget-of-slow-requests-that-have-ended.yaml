# Every caller waits for 0.9 s while the node is slow, and none since.
# Right: pass.
name: budget-of-slow-requests-that-have-ended
duration: 6s
client: {health_check: none}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 2s, slow: all, by: 900ms}]
expect: {failed_requests: 0, slow_requests: at most 200}
