# A worker that no caller ever needs is killed, so no failover is tried.
# Right: inconclusive.
name: worker-without-a-port-is-killed
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command: [../scripted, $(address), $(port)]
services: [{name: worker, command: [sleep, "60"]}]
traffic: {rate: 30/s, requests: [{path: /}]}
faults: [{at: 1s, kill: worker}]
expect: {switchover: < 1s, failed_requests: 0}
