# Since a kill every write fails, for good; writes are rare.
# Right: inconclusive.
name: kill-writes-dead
duration: 11300ms
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b, "wstatus=503"]}]
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 59}, {method: POST, path: /kept, body: {id: $(request)}}]
faults: [{at: 5s, kill: a}]
expect: {failed_requests: at most 5}
