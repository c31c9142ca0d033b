# Callers give up at the frozen node, and the client has left it within the bound.
# Right: pass.
name: able-others-found-while-callers-give-up
duration: 14s
traffic: {rate: 50/s, cancel: {ratio: 100%, after: 400ms}}
faults: [{at: 2s, for: 10s, pause: primary}]
expect: {switchover: < 5s, cancelled: at most 300}
