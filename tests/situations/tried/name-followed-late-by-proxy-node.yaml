# A proxy node follows a name seconds late, beside a fault that has a switchover.
# Right: inconclusive.
name: name-followed-late-by-proxy-node
duration: 7s
names: {db.local: old}
nodes:
  - {name: app, command: [../balancer, "$(address)", "$(port)", "db.local:8080", remembers]}
  - {name: old, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: new, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: spare, command: [../balancer, "$(address)", "$(port)", "db.local:8080", remembers]}
client: {health_check: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 2.2s, name: db.local, to: new}, {at: 5.2s, delay: app, by: 200ms}]
expect: {failed_requests: 0, switchover: < 500ms}
