# The first number comes after a slight delay has begun, and before the failover.
# Right: pass.
name: streams-whose-numbers-begin-late-but-in-time
duration: 6s
nodes:
  - {name: blue, port: 8080, command: [../feed, $(address), $(port), dozes]}
  - {name: green, port: 8081, command: [../feed, $(address), $(port)]}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}],
          streams: [{kind: sse, path: /events, interval: 50ms, messages: any}]}
faults: [{at: 0s, delay: all, by: 5ms}, {at: 3500ms, kill: blue}]
expect: {stream_lost: 0, failed_requests: 0}
