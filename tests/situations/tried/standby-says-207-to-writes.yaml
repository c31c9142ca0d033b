# The standby answers each write with 207, as some of its parts failed.
# Right: inconclusive.
name: standby-says-207-to-writes
duration: 4s
nodes:
  - name: a
    command: [../scripted, $(address), $(port)]
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - "r.status, r.out = 207, '{\"taken\": false}'"
traffic: {rate: 30/s, requests: [{method: PUT, path: /docs, body: {id: $(request)}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
