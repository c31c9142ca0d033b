# A name moves that only a spare's own reporter asks for, beside a built-in client without failover.
# Right: inconclusive.
name: name-moves-beside-a-built-in-client
duration: 5s
nodes:
  - {name: a, command: [../scripted, $(address), $(port)]}
  - {name: b, command: [../scripted, $(address), $(port)]}
  - name: c
    command: [sh, -c, "while sleep 0.3; do curl -s db.local:8080/health; done & exec ../scripted 0.0.0.0 8080"]
names: {db.local: a}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /}]}
faults: [{at: 1s, name: db.local, to: b}]
expect: {switchover: < 2s, failed_requests: 0}
