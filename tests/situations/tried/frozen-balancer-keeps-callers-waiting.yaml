# A frozen load balancer is no dark time: the waits count.
# Right: fail.
name: frozen-balancer-keeps-callers-waiting
seed: 1
duration: 6s
nodes:
- {name: a}
- {name: b}
services:
- name: lb
  port: 22090
  command: [../balancer, $(address), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)']
client: {direct: 'http://127.0.0.1:22090'}
traffic: {rate: 40/s}
faults:
- {at: 2s, for: 2s, pause: lb}
expect: {worst_latency: < 1s, failed_requests: 0}
