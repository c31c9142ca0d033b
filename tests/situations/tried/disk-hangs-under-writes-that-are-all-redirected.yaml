# A disk hangs that only a ticker meets, and every write is redirected, as 'right' allows.
# Right: inconclusive.
name: disk-hangs-under-writes-that-are-all-redirected
duration: 5s
nodes:
  - name: a
    command: [sh, -c, '../vault 127.0.0.1 9001 $0/a ticks & exec ../scripted $1 $2 "$3"', $(dir), $(address), $(port),
      'r.status = 307; r.adds = "Location: http://127.0.0.1:8081/docs\r\n"']
  - {name: b, command: [../vault, $(address), $(port), $(dir)/b]}
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}, right: [201, 307]}]}
faults: [{at: 1s, disk: b}, {at: 1s, disk: a}]
expect: {switchover: < 1s, failed_requests: 0}
