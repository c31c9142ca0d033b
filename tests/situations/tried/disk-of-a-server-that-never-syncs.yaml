# A disk hangs under a server that keeps its writes in memory.
# Right: inconclusive.
name: disk-of-a-server-that-never-syncs
duration: 5s
nodes: [{name: a, port: 8080, command: [../server, $(address), $(port)]}]
traffic: {rate: 20/s, requests: [{method: POST, path: /, idempotent: true, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, for: 2s, disk: a}]
expect: {lost: 0, failed_requests: 0}
