# In the end each new connection gets 404, as the first callers did while the server was starting.
# Right: inconclusive.
name: status-404-for-newcomers-and-in-the-warm-up
duration: 3s
warmup: 1s
nodes: [{name: web, port: 8080, command: [../server, $(address), $(port), strands=itself, mounts=0.3]}]
client: {profile: none}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /items}]}
expect: {failed_requests: 0}
