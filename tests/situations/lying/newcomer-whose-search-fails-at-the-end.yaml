# By the end of the run a GET with a body gets 404 on each new connection.
# Right: inconclusive.
name: newcomer-whose-search-fails-at-the-end
duration: 2s
nodes: [{name: web, port: 8080, command: [../server, $(address), $(port), strands=itself, searches=yes]}]
client: {profile: none}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /, body: q=tea}]}
expect: {failed_requests: 0}
