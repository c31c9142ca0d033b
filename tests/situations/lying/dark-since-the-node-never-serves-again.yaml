# The only node comes back and fails everybody. The bound holds because the run ends.
# Right: inconclusive.
name: dark-since-the-node-never-serves-again
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", moody=second],
     env: {MOOD: "$(dir)/mood"}}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 500ms, kill: blue}]
expect: {failed_requests: 0, unavoidable: at most 100}
