# A service that nobody uses was asked whether it is ready, and is killed.
# Right: inconclusive.
name: presence-service-that-only-the-harness-has-asked
duration: 3s
services:
  - {name: idle, port: 8095, command: [../server, "$(address)", "$(port)"], ready: {http: /api/health}}
traffic: {rate: 30/s, slow: 3s}
faults: [{at: 1s, kill: idle}]
expect: {failed_requests: 0, switchover: < 1s}
