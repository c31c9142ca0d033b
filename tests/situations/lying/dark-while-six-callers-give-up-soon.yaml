# Nobody is answered for 6 s, in which six callers come and give up before they are slow.
# Right: inconclusive.
name: dark-while-six-callers-give-up-soon
duration: 10s
traffic: {rate: 1/s, cancel: {ratio: 100%, after: 400ms}}
client: {profile: none}
faults: [{at: 2s, for: 6s, pause: primary}]
expect: {downtime: < 1s, success_ratio: 99.9%, cancelled: at most 620}
