# Callers get an old answer in place of an error, behind a URL with a prefix.
# Right: inconclusive.
name: fault-of-a-path-at-stubs-under-a-prefix
duration: 4s
nodes:
- {name: a}
- {name: b}
services:
- name: lb
  port: 8090
  command: [../balancer, $(address), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)',
    glosses]
client: {direct: 'http://127.0.0.1:8090/api'}
traffic:
  rate: 30/s
  requests:
  - {path: /providers}
faults:
- {at: 1s, respond: a, status: 503, path: /api/providers}
expect: {failed_requests: 1}
