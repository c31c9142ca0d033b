# Callers are redirected in a circle by a node whose URL has a prefix.
# Right: inconclusive.
name: redirect-in-a-circle-at-a-node-with-a-prefix
duration: 4s
nodes:
- name: a
  url: http://127.0.0.1:8080/v1
  command: [../server, $(address), $(port), buffers=yes, status=302, location=/files/1]
- name: b
  url: http://127.0.0.1:8081/v1
  command: [../server, $(address), $(port), buffers=yes, status=302, 'location={path}']
client: {health_check: none}
traffic:
  rate: 30/s
  requests:
  - {path: /x, right: 302}
faults:
- {at: 1s, kill: a}
expect: {failed_requests: 1}
