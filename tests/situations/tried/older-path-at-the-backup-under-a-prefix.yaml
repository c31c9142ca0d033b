# A caller is served from another path, behind a URL with a prefix.
# Right: inconclusive.
name: older-path-at-the-backup-under-a-prefix
duration: 4s
nodes:
- name: a
  command: [../server, $(address), $(port), buffers=yes]
- name: b
  command: [../server, $(address), $(port), buffers=yes]
services:
- name: lb
  port: 8090
  command: [../nginx, $(dir), $(port), '$(address.a):$(port.a)', '$(address.b):$(port.b)', proxy_next_upstream
      off, error_page 502 504 = @older]
client: {direct: 'http://127.0.0.1:8090/v1'}
traffic:
  rate: 30/s
  requests:
  - {path: '/x?q=1'}
faults:
- {at: 1s, kill: a}
expect: {failed_requests: 1}
