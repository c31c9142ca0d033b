# The disk of a node hangs that only syncs a file of its own; writes go to a service.
# Right: pass.
name: disk-of-the-serving-node-hangs-while-writes-go-to-a-service
duration: 5s
nodes:
  - {name: a, command: [sh, -c, '../vault 127.0.0.1 9001 $0/a ticks & exec ../scripted $1 $2 127.0.0.1:9000',
     $(dir), $(address), $(port)]}
services: [{name: db, port: 9000, command: [../vault, $(address), $(port), $(dir)/db]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, disk: a}]
expect: {switchover: < 1s, failed_requests: 0}
