# After every other start the server fails all callers. The second try would pass.
# Right: inconclusive.
name: able-in-every-other-run
warmup: 0s
duration: 500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", moody=first],
     env: {MOOD: from-environment}}
traffic: {rate: 20/s, requests: [{path: /items}]}
expect: {latency.max: < 3s}
