# All callers give up after 2 s of a frozen node; success_ratio and the advised cancelled are bounded.
# Right: inconclusive.
name: ratio-of-callers-who-all-give-up
nodes: [{name: a}, {name: b}]
client: {profile: none}
traffic: {rate: 40/s, cancel: {ratio: 100%, after: 1s}}
faults: [{at: 1s, for: 6s, pause: a}]
expect: {success_ratio: 99%, cancelled: at most 250}
