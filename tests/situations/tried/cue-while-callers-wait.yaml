# Callers wait at a frozen node and are not slow yet: the cue `recovered` must not come.
# Right: inconclusive.
name: cue-while-callers-wait
duration: 7s
client: {attempt_timeout: 4s, request_deadline: 15s, health_check: none}
traffic: {slow: 3s}
faults: [{at: 1s, pause: primary}, {after: pause-1, when: recovered, within: 2s, kill: current}]
expect: {failed_requests: 0}
