# Nobody is served in the last 8 s, and only six give up in the last two.
# Right: inconclusive.
name: budget-of-few-callers-who-give-up-soon-for-good
client: {health_check: none}
traffic: {rate: 3/s, cancel: {ratio: 100%, after: 400ms}}
faults: [{at: 2s, pause: primary}]
expect: {success_ratio: 99%, cancelled: 880}
