# Callers give up before the client would leave the frozen node, so it never does.
# Right: inconclusive.
name: budget-of-callers-who-give-up-for-good
duration: 8s
client: {health_check: none}
traffic: {rate: 20/s, cancel: {ratio: 100%, after: 1s}}
faults: [{at: 4s, pause: primary}]
expect: {failed_requests: 0, cancelled: at most 100}
