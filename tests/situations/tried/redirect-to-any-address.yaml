# In place of another site the backup sends callers to 0.0.0.0.
# Right: inconclusive.
name: redirect-to-any-address
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port),
              "status=302",
              "location=https://cdn.example.com/f"]
  - name: b
    command: [../server, $(address), $(port),
              "status=302",
              "location=http://0.0.0.0:9000/f"]
traffic: {rate: 30/s, requests: [{path: /f, right: 302}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
