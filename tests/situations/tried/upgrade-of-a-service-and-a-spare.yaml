# A service and a spare are upgraded together, and no caller meets the new version.
# Right: inconclusive.
name: upgrade-of-a-service-and-a-spare
seed: 1
duration: 6s
nodes:
- name: a
  command: [../server, $(address), $(port), buffers=yes]
- name: b
  command: [../server, $(address), $(port), buffers=yes]
services:
- name: w
  port: 23520
  command: [../server, $(address), $(port), buffers=yes]
traffic:
  rate: 50/s
  requests:
  - {path: /items}
faults:
- at: 1s
  upgrade: [w, b]
  to:
    command: [../server, $(address), $(port), buffers=yes, stumbles=2]
  each: 1s
expect: {failed_requests: 0}
