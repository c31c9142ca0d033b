# The leader's disk hangs; callers write at a follower, whose redirect nobody follows.
# Right: inconclusive.
name: disk-of-the-leader-hangs-and-writes-are-only-redirected
duration: 5s
nodes:
  - name: a
    command: [../scripted, $(address), $(port),
      'if r.writes: r.status = 307; r.adds = "Location: http://127.0.0.1:8081/docs\r\n"']
  - {name: b, command: [../vault, $(address), $(port), $(dir)/b, ticks]}
client: {profile: none}
traffic:
  rate: 20/s
  requests: [{path: /}, {method: PUT, path: /docs, body: {id: $(request)}, right: [201, 307]}]
faults: [{at: 1s, for: 3s, disk: b}]
expect: {downtime: < 500ms, failed_requests: 0}
