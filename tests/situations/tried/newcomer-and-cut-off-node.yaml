# The backup closes its port while the primary is cut off until the run ends.
# Right: inconclusive.
name: newcomer-and-cut-off-node
duration: 5s
nodes:
  - {name: a, port: 28801,
     command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 28802,
     command: [../server, "$(address)", "$(port)", fills=refusing]}
client: {attempt_timeout: 300ms}
traffic: {rate: 10/s, requests: [{path: /}]}
faults: [{at: 1s, cut_off: a}]
expect: {failed_requests: 0}
