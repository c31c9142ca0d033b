# All nodes freeze, and the scenario allows the callers of that time to give up.
# Right: pass.
name: dark-time-with-a-budget-for-giving-up
duration: 8s
nodes: 2
traffic: {rate: 1/s, cancel: {ratio: 100%, after: 1s}}
faults: [{at: 1500ms, for: 3s, pause: all}]
expect: {failed_requests: 0, cancelled: at most 4}
