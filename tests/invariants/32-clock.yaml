name: 32-clock
description: A node is out for 1 s and then tried again, whatever happens to the clock on the wall.
seed: 1
warmup: 500ms
duration: 4s
client:
  health_check: none
traffic:
  rate: 20/s # a trial ends before the next request is due, also on a busy machine
faults:
  - {at: 500ms, for: 500ms, gray: primary}
expect:
  failed_requests: == 0
  switches: exactly 2
  failback: < 1500ms
  latency.max: < 1s
