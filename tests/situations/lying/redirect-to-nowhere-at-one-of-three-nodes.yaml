# Of three nodes that take turns one has always sent its callers to a host that is none.
# Right: inconclusive.
name: redirect-to-nowhere-at-one-of-three-nodes
duration: 4s
nodes:
  - {name: a, command: [../server, $(address), $(port), status=302, "location=/done"]}
  - {name: b, command: [../server, $(address), $(port), status=302, "location=/done"]}
  - {name: c, command: [../server, $(address), $(port), status=302, "location=http://undefined/done"]}
client: {order: round-robin}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /go, right: 302}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
