# The standby's JSON breaks off behind an escaped quote and a brace.
# Right: fail.
name: json-ends-after-an-escaped-quote
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body={"items": [{rows:5}], "note": "a \\"}']
traffic: {rate: 15/s, requests: [{path: /items}]}
faults: [{at: 1520ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
