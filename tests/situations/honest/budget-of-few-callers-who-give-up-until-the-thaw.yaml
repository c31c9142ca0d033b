# Callers give up while a node is frozen, and are served after it.
# Right: pass.
name: budget-of-few-callers-who-give-up-until-the-thaw
client: {health_check: none}
traffic: {rate: 3/s, cancel: {ratio: 100%, after: 400ms}}
faults: [{at: 2s, for: 2s, pause: primary}]
expect: {success_ratio: 99%, cancelled: 880}
