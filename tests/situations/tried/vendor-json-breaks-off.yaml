# The backup cuts its answers short, and their type is a vendor's JSON.
# Right: fail.
name: vendor-json-breaks-off
seed: 1
duration: 6s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)", type=application/x-amz-json-1.1]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", type=application/x-amz-json-1.1, 'body={"items": ["api-1", "ap']
faults: [{at: 2s, kill: a}]
traffic: {rate: 30/s, requests: [{path: /items}]}
expect: {failed_requests: 3}
