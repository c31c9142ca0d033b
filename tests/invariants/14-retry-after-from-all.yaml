name: 14-retry-after-from-all
description: Where all nodes ask for an hour of peace, no call waits longer than its deadline.
seed: 1
duration: 8s
traffic:
  rate: 20/s
faults:
  - {at: 1s, for: 3s, respond: all, status: 429, retry_after: 3600s}
expect:
  failed_requests: at most 150
  successes: at least 15 # nobody is served after the first second
  answered_4xx: at most 10
  latency.max: <= 4550ms
