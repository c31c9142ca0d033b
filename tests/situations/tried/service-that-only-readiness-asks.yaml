# The service that is killed was asked by nobody but the check of readiness.
# Right: inconclusive.
name: service-that-only-readiness-asks
duration: 5s
nodes: [{name: app, port: 8090, command: [../balancer, $(address), $(port), "$(address.db):$(port.db)"]}]
traffic: {rate: 20/s, requests: [{path: /x}]}
services:
  - {name: db, port: 8091, command: [../store, $(address), $(port), $(dir)]}
  - {name: cache, port: 8097, ready: {http: /}, command: [../store, $(address), $(port), $(dir)]}
faults: [{at: 1s, kill: cache}]
expect: {switchover: < 1s, failed_requests: 0}
