# After a step of the load; beyond 50/s the server gives an error page with 200, which the gateway wraps.
# Right: inconclusive.
name: step-wrapped-nothing
duration: 6s
nodes:
  - name: a
    command: [../moody, $(address), $(port), over=50, over.type=text/html, over.body=sorry]
services:
  - name: lb
    port: 8000
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", wraps]
client: {direct: "http://127.0.0.1:8000"}
traffic:
  rate: [20/s, {at: 2s, rate: 80/s}]
  requests: [{path: /items}]
expect: {failed_requests: 0}
