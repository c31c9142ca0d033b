# Four clients get empty lists from the new version of a rolling upgrade.
# Right: inconclusive.
name: hollow-upgrade-four-clients
duration: 5s
warmup: 500ms
nodes:
- name: a
  port: 8081
  command: [../server, $(address), $(port), lacks=404]
- name: b
  port: 8082
  command: [../server, $(address), $(port), lacks=404]
traffic:
  rate: 30/s
  requests:
  - {path: /items}
client: {instances: 4}
faults:
- at: 1s
  upgrade: all
  each: 1500ms
  to:
    command: [../server, $(address), $(port), 'body=[]']
expect: {failed_requests: 0}
