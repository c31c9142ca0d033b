# A service is frozen that nobody can have asked.
# Right: inconclusive.
name: presence-service-without-a-port
duration: 3s
services: [{name: worker, command: [sleep, "100"]}]
traffic: {rate: 20/s}
faults: [{at: 1s, pause: worker}]
expect: {switchover: < 500ms}
