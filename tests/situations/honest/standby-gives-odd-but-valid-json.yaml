# The standby has a huge number, a NUL and a double key in valid JSON.
# Right: pass.
name: standby-gives-odd-but-valid-json
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), buffers=yes]}
  - {name: b, command: [../server, $(address), $(port), buffers=yes, 'body={"a":1e999,"a":"\u0000"}']}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
