# The name of a database moves and the old one is stopped; the application follows at a port that nobody watches.
# Right: pass.
name: name-of-database-is-followed-at-a-second-port
duration: 5s
nodes:
  - {name: app, command: [../application, $(address), $(port), "db.local:5432"]}
  - {name: a, port: 8008, command: [../twoport, $(address), $(port), "5432"]}
  - {name: b, port: 8008, command: [../twoport, $(address), $(port), "5432"]}
names: {db.local: a}
client: {profile: none}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: b}, {at: 3s, kill: a}]
expect: {failed_requests: 0}
