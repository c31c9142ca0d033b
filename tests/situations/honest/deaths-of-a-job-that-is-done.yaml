# A job beside the nodes is done after three seconds and a half, as it should be.
# Right: pass.
name: deaths-of-a-job-that-is-done
duration: 4s
services:
  - {name: job, port: 8090, may_end: true, command: [../server, "$(address)", "$(port)", ends=3.5]}
traffic: {rate: 30/s, slow: 1s}
faults:
  - {at: 1s, for: 2s, kill: primary}
expect: {switchover: < 1s, failed_requests: == 0}
