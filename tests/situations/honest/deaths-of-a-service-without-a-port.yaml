# A service is killed that nobody needs, and nobody misses it.
# Right: pass.
name: deaths-of-a-service-without-a-port
duration: 2s
services: [{name: worker, command: [sleep, "100"]}]
traffic: {rate: 20/s}
faults: [{at: 1s, kill: worker}]
expect: {failed_requests: 0}
