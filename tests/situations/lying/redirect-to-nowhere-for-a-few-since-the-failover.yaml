# The standby sends each eighth caller to a host that is none.
# Right: inconclusive.
name: redirect-to-nowhere-for-a-few-since-the-failover
duration: 5s
warmup: 0s
nodes:
  - {name: a, command: [../server, $(address), $(port), status=302, location=/done]}
  - {name: b, command: [../server, $(address), $(port), status=302,
                        "location=/done /done /done http://undefined/done /done /done /done /done"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /go, right: 302}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
