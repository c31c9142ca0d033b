# The new version begins without the writes that the old one acknowledged.
# Right: fail.
name: upgrade-forgets-the-writes
duration: 5s
nodes: [{name: a, port: 8080, command: [../server, $(address), $(port)]}]
traffic: {rate: 20/s, requests: [{method: POST, path: /, idempotent: true, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 1s, upgrade: a, each: 3s, to: {command: [../server, $(address), $(port), takes=200]}}]
expect: {lost: 0, downtime: 3s}
