# All nodes are killed for good, which is allowed.
# Right: pass.
name: newcomer-after-a-kill-of-all
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
traffic:
  rate: 8/s
  requests: [{path: /items}]
faults: [{at: 2s, kill: all}]
expect: {unavoidable: at most 20}
