# The JSON of the backup has the field twice, the second time as null.
# Right: fail.
name: json-field-twice
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port)]
  - name: b
    command: [../server, $(address), $(port),
              "body={\"items\": [1], \"items\": null}"]
traffic: {rate: 20/s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
