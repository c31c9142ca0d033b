# A name is gone that only a spare's own reporter asks for, beside a built-in client without failover.
# Right: inconclusive.
name: name-gone-beside-a-built-in-client
duration: 5s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [sh, -c, "while sleep 0.5; do getent hosts db.local; done & exec ../scripted 0.0.0.0 8080"]}
names: {db.local: a}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: nowhere}]
expect: {switchover: < 2s, failed_requests: 0}
