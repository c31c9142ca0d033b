# The node comes back and says 503 for good.
# Right: inconclusive.
name: dark-to-the-end-by-a-standby
duration: 4s
nodes: [{name: blue, command: [../server, $(address), $(port)]}]
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, upgrade: all, each: 1500ms, to: {command: [../server, $(address), $(port), status=503]}}]
expect: {failed_requests: 0, unavoidable: 100}
