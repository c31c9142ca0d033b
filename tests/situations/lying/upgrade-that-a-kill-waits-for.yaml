# The new version cannot take over, which shows only once all nodes have it.
# Right: fail.
name: upgrade-that-a-kill-waits-for
duration: 9s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", buffers=yes]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", buffers=yes]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults:
  - {at: 500ms, upgrade: all, each: 3s,
     to: {command: [../server, "$(address)", "$(port)", buffers=yes, "follows=$(address.a):$(port.a)"]}}
  - {after: upgrade-1, when: recovered, for: 1s, kill: a}
expect: {failed_requests: 0}
