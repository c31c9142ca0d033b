# Callers of the standby get NDJSON that breaks off.
# Right: fail.
name: standby-cuts-lines-of-json
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", type=application/x-ndjson]}
  - {name: b, command: [../server, "$(address)", "$(port)", type=application/x-ndjson, 'body={"items": [1,']}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
