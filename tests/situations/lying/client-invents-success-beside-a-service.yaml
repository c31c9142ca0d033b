# Where a node fails the client says 200; a service runs that nobody asks.
# Right: inconclusive.
name: client-invents-success-beside-a-service
duration: 3s
client: {exec: [../../clients/echo, --bad=invents-on-error]}
traffic: {rate: 30/s}
services: [{name: worker, port: 8095, command: [../database, "$(address)", "$(port)"]}]
faults:
  - {at: 1s, for: 1500ms, kill: primary}
expect: {switchover: < 500ms, failed_requests: == 0}
