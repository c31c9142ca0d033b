# A cue waits for recovery while callers wait under a long 'slow'.
# Right: fail.
name: presence-of-a-cue-while-callers-still-wait
duration: 15s
traffic: {slow: 2s}
client: {health_check: none, attempt_timeout: 4s, request_deadline: 15s}
faults: [{at: 1s, pause: primary},{after: pause-1, when: recovered, kill: current}]
expect: {switchover: < 3s, failed_requests: 0}
