# A name moves, and the client never looks it up again; another bound is known to fail.
# Right: inconclusive.
name: known-name-never-looked-up
known_issue: {why: Answers are not quick enough., fails: [latency.p50]}
duration: 4s
names: {db.local: a}
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {exec: [../../clients/by-name]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {latency.p50: < 10us, failed_requests: 0}
