# A ramp from time 0 without warm-up leaves no usual answers, and the standby gives a maintenance page with 200.
# Right: inconclusive.
name: body-for-people-after-a-ramp-from-the-start
warmup: 0s
duration: 6s
nodes:
  - {name: primary, stub: {routes: [{get: /orders, body: [{id: 1, name: tea}]}]}}
  - {name: standby, stub: {routes: [{get: /orders, body: "<h1>Down for maintenance</h1>", type: text/html}]}}
traffic:
  rate: [10/s, {at: 0s, rate: 100/s, over: 1s}]
  requests: [{path: /orders}]
faults: [{at: 3s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
