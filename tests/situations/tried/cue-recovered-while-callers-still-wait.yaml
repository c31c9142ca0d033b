# Callers still wait, under a generous slow, when the cue recovered runs out of time.
# Right: inconclusive.
name: cue-recovered-while-callers-still-wait
seed: 1
duration: 8s
traffic: {slow: 2s}
client: {health_check: none, attempt_timeout: 3s, request_deadline: 10s}
faults:
- {at: 1s, pause: primary}
- {after: pause-1, when: recovered, within: 2s, kill: current}
expect: {failed_requests: 0}
