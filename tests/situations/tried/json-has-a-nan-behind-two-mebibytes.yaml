# The standby puts NaN at the end of a list of 2 MiB, which no strict reader takes.
# Right: inconclusive.
name: json-has-a-nan-behind-two-mebibytes
duration: 3s
nodes:
  - {name: a, command: [../odd, $(address), $(port), 'body={"items": [{rows:70000}], "sum": 1}']}
  - {name: b, command: [../odd, $(address), $(port), 'body={"items": [{rows:70000}], "sum": NaN}']}
client: {health_check: none}
traffic: {rate: 10/s, slow: 2s, requests: [{path: /}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0}
