# The JSON always had a comma too many, and after a reload new callers get NaN.
# Right: inconclusive.
name: body-with-nan-for-newcomers-after-a-usual-comma
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'body={"mean": 4.5,}', 'greets={"mean": NaN,}']}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 2s, within: 4s}]
expect: {downtime: < 1s}
