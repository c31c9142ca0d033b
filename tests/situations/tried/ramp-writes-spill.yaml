# The load is ramped up from 5/s; the balancer passes on what is over 40/s as a GET.
# Right: inconclusive.
name: ramp-writes-spill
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
  rate: [5/s, {at: 0s, rate: 80/s, over: 4s}]
  requests: [{method: POST, path: /seats, body: {id: $(request)}}]
expect: {failed_requests: 0}
