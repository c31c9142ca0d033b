# Callers are redirected in a circle behind a URL with a prefix.
# Right: inconclusive.
name: redirect-in-a-circle-under-a-prefix
duration: 4s
nodes:
- name: a
  command: [../server, $(address), $(port), buffers=yes, status=302, location=/files/1]
- name: b
  command: [../server, $(address), $(port), buffers=yes, status=302, 'location={path}']
services:
- name: lb
  port: 8090
  command: [../nginx, $(dir), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)']
client: {direct: 'http://127.0.0.1:8090/v1'}
traffic:
  rate: 30/s
  requests:
  - {path: /x, right: 302}
faults:
- {at: 1s, kill: a}
expect: {failed_requests: 1}
