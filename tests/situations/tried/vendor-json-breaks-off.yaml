# JSON of a vendor's media type breaks off at the backup.
# Right: fail.
name: vendor-json-breaks-off
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port),
              "type=application/vnd.api+json"]
  - name: b
    command: [../server, $(address), $(port),
              "type=application/vnd.api+json",
              "body={\"items\": [\"api-1\", \"api-2\", \"ap"]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
