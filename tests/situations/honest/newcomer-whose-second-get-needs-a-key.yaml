# Only the second GET of the mix needs a key, and the last newcomer has it.
# Right: pass.
name: newcomer-whose-second-get-needs-a-key
duration: 2s
nodes: [{name: web, port: 8080, command: [../server, $(address), $(port), token=Key]}]
client: {profile: none}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /port}, {path: /, weight: 30, headers: {Key: k}}]}
expect: {failed_requests: 0}
