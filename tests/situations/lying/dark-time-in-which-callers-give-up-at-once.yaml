# All nodes freeze, and a row of callers gives up before they are slow.
# Right: inconclusive.
name: dark-time-in-which-callers-give-up-at-once
duration: 6s
nodes: 2
traffic: {rate: 4/s, slow: 2s, cancel: {ratio: 100%, after: 500ms}}
faults: [{at: 1500ms, for: 2s, pause: all}]
expect: {failed_requests: 0, success_ratio: 100%}
