# The server closes its port at its tenth read, and serves only the kept connection.
# Right: inconclusive.
name: last-newcomer-refused
duration: 3s
nodes: [{name: a, command: [../server, $(address), $(port), fills=refusing]}, {name: b}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: b}]
expect: {failed_requests: 0}
