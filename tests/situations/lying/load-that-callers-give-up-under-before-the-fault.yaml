# At the peak half of all callers give up. The kill comes when all is calm again.
# Right: inconclusive.
name: load-that-callers-give-up-under-before-the-fault
duration: 8s
nodes: [{name: a, stub: &n {capacity: 100/s, queue: 1000}}, {name: b, stub: *n}]
client: {health_check: none}
traffic:
  rate: [20/s, {at: 1s, rate: 130/s}, {at: 3s, rate: 20/s}]
  cancel: {ratio: 100%, after: 200ms}
faults: [{at: 5s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0, success_ratio: 100%}
