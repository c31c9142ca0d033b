# A delay from time 0 does not hide a standby whose feed has only pings.
# Right: fail.
name: backdrop-and-dry-feed
seed: 1
duration: 6s
nodes:
  - {name: a, command: [../feed, $(address), $(port)]}
  - {name: b, command: [../feed, $(address), $(port), dries]}
traffic: {rate: 50/s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults:
  - {at: 0s, delay: all, by: 10ms}
  - {at: 3s, kill: a}
expect: {stream_gap: < 1s, failed_requests: 20}
