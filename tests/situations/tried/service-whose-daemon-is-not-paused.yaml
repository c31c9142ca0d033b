# The service's server is a daemon that the pause does not reach.
# Right: inconclusive.
name: service-whose-daemon-is-not-paused
duration: 5s
nodes: [{name: app, port: 8090, command: [../balancer, $(address), $(port), "$(address.db):$(port.db)"]}]
traffic: {rate: 20/s, requests: [{path: /x}]}
services:
  - {name: db, port: 8091,
     command: [sh, -c, '(setsid timeout 20 ../store $(address) $(port) $(dir) &); exec tail -f /dev/null']}
faults: [{at: 1s, pause: db}]
expect: {switchover: < 1s, failed_requests: 0}
