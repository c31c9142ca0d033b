# The standby resumes too late, which a stream that has seen no number yet never asks it to.
# Right: inconclusive.
name: streams-hit-before-their-first-number
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../feed, $(address), $(port), dozes]}
  - {name: green, port: 8081, command: [../feed, $(address), $(port), skips]}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}],
          streams: [{kind: sse, path: /events, interval: 50ms, messages: any}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_lost: 0, failed_requests: 0}
