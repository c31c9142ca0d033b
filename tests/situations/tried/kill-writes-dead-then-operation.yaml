# Beside a harmless operation, since a kill every write fails, for good; writes are rare.
# Right: inconclusive.
name: kill-writes-dead-then-operation
duration: 11300ms
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a]},
        {name: b, command: [../moody, $(address), $(port), conf=$(dir)/b, "wstatus=503"]}]
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 59}, {method: POST, path: /kept, body: {id: $(request)}}]
faults: [{at: 5s, kill: a}, {at: 9s, run: ["true"], settle: 2s, inside: true}]
expect: {failed_requests: at most 5}
