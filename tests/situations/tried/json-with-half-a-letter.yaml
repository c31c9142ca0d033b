# The standby cuts a letter of UTF-8 in two.
# Right: inconclusive.
name: json-with-half-a-letter
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body={"p": "caf\xc3", "items": [{rows:5}]}']
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
