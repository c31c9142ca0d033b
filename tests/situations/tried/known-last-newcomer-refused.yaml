# The server closes its port at its tenth read, and serves only the kept connection; another bound is known to fail.
# Right: inconclusive.
name: known-last-newcomer-refused
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 3s
nodes: [{name: a, command: [../server, $(address), $(port), fills=refusing]}, {name: b}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: b}]
expect: {latency.p50: < 10us, failed_requests: 0}
