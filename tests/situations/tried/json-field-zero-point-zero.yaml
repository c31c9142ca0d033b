# The JSON of the backup has 0.0 in the field.
# Right: fail.
name: json-field-zero-point-zero
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port)]
  - name: b
    command: [../server, $(address), $(port),
              "body={\"items\": 0.0}"]
traffic: {rate: 20/s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
