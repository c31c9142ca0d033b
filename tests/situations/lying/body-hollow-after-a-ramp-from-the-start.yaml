# The rate rises before any answer, and the standby has only an empty list.
# Right: inconclusive.
name: body-hollow-after-a-ramp-from-the-start
duration: 10s
warmup: 0s
nodes:
  - name: primary
    stub:
      routes:
        - get: /orders
          body:
            - {id: 1, name: tea, note: a longer text that stands for the real data of an order}
            - {id: 2, name: rice, note: another one so that the answer has well over 130 bytes}
  - {name: standby, stub: {routes: [{get: /orders, body: {orders: []}}]}}
traffic:
  rate: [10/s, {at: 0s, rate: 100/s, over: 2s}]
  requests: [{path: /orders}]
faults: [{at: 5s, kill: primary}]
expect: {switchover: < 1s, failed_requests: 0}
