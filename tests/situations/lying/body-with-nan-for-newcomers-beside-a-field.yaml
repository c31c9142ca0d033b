# After a reload new callers get JSON that has the field, and that no browser reads.
# Right: inconclusive.
name: body-with-nan-for-newcomers-beside-a-field
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)",
     'greets={"items": ["api-1", "api-2"], "mean": NaN}']}
traffic: {rate: 10/s, slow: 1s, requests: [{path: /items, right: {field: items}}]}
faults: [{at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 2s, within: 4s}]
expect: {downtime: < 1s}
