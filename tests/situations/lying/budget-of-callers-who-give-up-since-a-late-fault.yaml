# All callers give up from a late fault to the end.
# Right: inconclusive.
name: budget-of-callers-who-give-up-since-a-late-fault
duration: 8s
client: {health_check: none}
traffic: {rate: 40/s, cancel: {ratio: 100%, after: 1s}}
faults: [{at: 5s, pause: primary}]
expect: {failed_requests: 0, success_ratio: 99%, cancelled: 150}
