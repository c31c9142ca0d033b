# By the end of the run the second GET of the mix gets 404 on each new connection.
# Right: inconclusive.
name: newcomer-whose-second-get-fails-at-the-end
duration: 2s
nodes: [{name: web, port: 8080, command: [../server, $(address), $(port), strands=itself, token=Key]}]
client: {profile: none}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /port}, {path: /, weight: 30, headers: {Key: k}}]}
expect: {failed_requests: 0}
