# A service is killed after two events; the feed lives off its cache for 3 s, then gives only pings.
# Right: inconclusive.
name: database-lost-then-only-pings
duration: 10s
nodes:
  - name: a
    command: [../moody, $(address), $(port), "minds=$(address.db):$(port.db)", grace=3, away.event=ping]
services: [{name: db, port: 9000, command: [../moody, $(address), $(port)]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}], streams: [{kind: sse, path: /events}]}
faults: [{at: 500ms, kill: db}]
expect: {failed_requests: 0, stream_gap: < 2s}
