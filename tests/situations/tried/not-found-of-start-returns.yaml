# Each server begins with thirty 404s, the primary in the warm-up.
# Right: inconclusive.
name: not-found-of-start-returns
seed: 1
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", buffers=yes, blinks=30, "interim=404:text/html"]}
  - {name: b, command: [../server, "$(address)", "$(port)", buffers=yes, blinks=30, "interim=404:text/html"]}
traffic: {rate: 50/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
