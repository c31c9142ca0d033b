# The backup gives half of a JSON document of a vendor's type.
# Right: fail.
name: half-json-of-vendor-type
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", 'body={"a": [1, 2, 3]}', type=application/x-amz-json-1.1]}
  - {name: b, command: [../server, "$(address)", "$(port)", 'body={"a": [1, 2', type=application/x-amz-json-1.1]}
traffic: {rate: 30/s, requests: [{path: /x}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 1}
