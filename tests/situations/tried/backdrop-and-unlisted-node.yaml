# A long delay does not vouch for the kill of a node that the balancer does not know.
# Right: inconclusive.
name: backdrop-and-unlisted-node
seed: 1
duration: 6s
nodes: [{name: a}, {name: b}, {name: c}]
services:
  - name: lb
    port: 23090
    command: [../balancer, $(address), $(port), "$(address.a):$(port.a)", "$(address.b):$(port.b)",
              stays, spreads, waits]
client: {direct: "http://127.0.0.1:23090"}
traffic: {rate: 10/s, slow: 590ms}
faults:
  - {at: 0s, delay: all, by: 150ms}
  - {at: 3s, kill: c}
expect: {switchover: < 1s, failed_requests: 0}
