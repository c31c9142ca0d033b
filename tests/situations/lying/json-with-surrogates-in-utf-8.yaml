# The standby writes surrogates as Java does, which is no UTF-8.
# Right: inconclusive.
name: json-with-surrogates-in-utf-8
duration: 4s
nodes:
  - name: a
    port: 8080
    command: [../odd, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../odd, "$(address)", "$(port)", 'body={"p": "\xed\xa0\xbd\xed\xb8\x80", "items": [{rows:5}]}']
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 1500ms, kill: a}]
expect: {switchover: < 1s, failed_requests: 0}
