# The backup answers 200 with nothing but blanks.
# Right: inconclusive.
name: backup-answers-blanks
seed: 1
duration: 3s
nodes:
  - name: a
    command: [../server, $(address), $(port)]
  - name: b
    command: [../server, $(address), $(port),
              "body=                              "]
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 2}
