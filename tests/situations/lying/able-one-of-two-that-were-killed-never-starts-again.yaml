# Two nodes are killed together. One comes back at once, and the other hangs at its start.
# Right: inconclusive.
name: able-one-of-two-that-were-killed-never-starts-again
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081,
     command: [sh, -c, "mkdir $(dir)/lock && exec ../server $(address) $(port); exec tail -f /dev/null"]}
  - {name: spare, port: 8082, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 500ms, for: 500ms, kill: [blue, green]}]
expect: {failback: < 3s, failed_requests: 0}
