# A name moves, and the client never looks it up again.
# Right: inconclusive.
name: name-never-looked-up
duration: 4s
names: {db.local: a}
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - {name: b, command: [../server, $(address), $(port)]}
client: {exec: [../../clients/by-name]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {failed_requests: 0}
