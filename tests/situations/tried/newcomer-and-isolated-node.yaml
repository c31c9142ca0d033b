# The backup closes its port, and only the isolated primary would let the last newcomer in.
# Right: inconclusive.
name: newcomer-and-isolated-node
duration: 5s
nodes:
  - {name: a, port: 28801,
     command: [../server, "$(address)", "$(port)"]}
  - {name: b, port: 28802,
     command: [../server, "$(address)", "$(port)", fills=refusing]}
client: {attempt_timeout: 300ms}
traffic: {rate: 10/s, requests: [{path: /}]}
faults: [{at: 1s, isolate: a}]
expect: {failed_requests: 0}
