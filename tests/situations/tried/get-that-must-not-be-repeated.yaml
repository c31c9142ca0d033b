# A GET that is not idempotent waits at a frozen server, and is sent again.
# Right: inconclusive.
name: get-that-must-not-be-repeated
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port)]
  - name: b
    command: [../server, $(address), $(port)]
client: {attempt_timeout: 400ms, retry: {methods: all}}
traffic: {rate: 20/s, requests: [{path: /pay, idempotent: false}]}
faults: [{at: 1s, for: 1s, pause: a}]
expect: {failed_requests: at most 10}
