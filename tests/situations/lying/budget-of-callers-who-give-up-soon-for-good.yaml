# Nobody is served in the last 8 s, and all give up before they are slow.
# Right: inconclusive.
name: budget-of-callers-who-give-up-soon-for-good
client: {health_check: none}
traffic: {cancel: {ratio: 100%, after: 400ms}}
faults: [{at: 2s, pause: primary}]
expect: {success_ratio: 99%, cancelled: 880}
