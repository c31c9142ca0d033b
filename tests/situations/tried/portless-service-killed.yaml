# A worker that no caller needs is killed.
# Right: inconclusive.
name: portless-service-killed
duration: 4s
services: [{name: w, command: [tail, -f, /dev/null]}]
faults: [{at: 1s, kill: w}]
expect: {switchover: < 1s, failed_requests: 0}
