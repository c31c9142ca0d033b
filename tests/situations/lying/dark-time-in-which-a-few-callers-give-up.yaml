# All nodes freeze, and the few callers of that time give up. Nothing bounds that.
# Right: inconclusive.
name: dark-time-in-which-a-few-callers-give-up
duration: 6s
nodes: 2
traffic: {rate: 1/s, cancel: {ratio: 100%, after: 1s}}
faults: [{at: 1500ms, for: 3s, pause: all}]
expect: {failed_requests: 0, success_ratio: 100%}
