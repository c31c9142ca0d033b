# After a step of the load; the balancer passes on what is over 40/s as a GET.
# Right: inconclusive.
name: step-writes-spill
duration: 6s
nodes:
  - name: a
    command: [../moody, $(address), $(port), lull=1]
services:
  - name: lb
    port: 8000
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", spills]
client: {direct: "http://127.0.0.1:8000"}
traffic:
  rate: [20/s, {at: 2s, rate: 80/s}]
  requests: [{method: POST, path: /seats, body: {id: $(request)}}]
expect: {failed_requests: 0}
