# In place of another site the backup sends callers to an address with two schemes.
# Right: inconclusive.
name: redirect-with-two-schemes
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
              "location=https://https://cdn.example.com/f"]
traffic: {rate: 30/s, requests: [{path: /f, right: 302}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
