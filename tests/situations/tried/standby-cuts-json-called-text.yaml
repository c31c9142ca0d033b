# Callers of the standby get text/json that breaks off.
# Right: fail.
name: standby-cuts-json-called-text
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", type=text/json]}
  - {name: b, command: [../server, "$(address)", "$(port)", type=text/json, 'body={"items": [1,']}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
