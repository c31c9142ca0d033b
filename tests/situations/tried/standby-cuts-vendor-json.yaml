# Callers of the standby get JSON of a vendor's media type that breaks off.
# Right: fail.
name: standby-cuts-vendor-json
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", type=application/x-amz-json-1.1]}
  - {name: b, command: [../server, "$(address)", "$(port)", type=application/x-amz-json-1.1, 'body={"items": [1,']}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
