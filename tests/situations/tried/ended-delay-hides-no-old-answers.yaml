# A harmless delay that is over does not hide the old answers of a balancer.
# Right: inconclusive.
name: ended-delay-hides-no-old-answers
seed: 1
duration: 6s
nodes:
- name: a
  command: [../server, $(address), $(port)]
- name: b
  command: [../server, $(address), $(port), 'body={"other":"api-1,api-2"}']
services:
- name: lb
  port: 22090
  command: [../balancer, $(address), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)',
    chokes]
client: {direct: 'http://127.0.0.1:22090'}
traffic: {rate: 5/s}
faults:
- {at: 0s, for: 2s, delay: all, by: 10ms}
- {at: 3s, kill: a}
expect: {failed_requests: 0}
