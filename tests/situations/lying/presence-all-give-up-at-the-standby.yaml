# Every caller gives up on the slow standby, and so none is in the share of successes.
# Right: inconclusive.
name: presence-all-give-up-at-the-standby
duration: 20s
nodes: [{name: a}, {name: b, stub: {latency: 450ms}}]
traffic: {cancel: {ratio: 100%, after: 400ms}}
faults: [{at: 2s, kill: a}]
expect: {success_ratio: 99%}
