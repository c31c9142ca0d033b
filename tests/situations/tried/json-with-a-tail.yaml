# The JSON of the backup has an error text behind it.
# Right: fail.
name: json-with-a-tail
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port)]
  - name: b
    command: [../server, $(address), $(port),
              "body={\"items\": [1]}<b>Fatal error</b>"]
traffic: {rate: 20/s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
