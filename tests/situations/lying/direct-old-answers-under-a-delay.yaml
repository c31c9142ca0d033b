# After the kill the balancer repeats an old answer. A slight delay from the start is no excuse.
# Right: inconclusive.
name: direct-old-answers-under-a-delay
duration: 6s
nodes:
  - {name: a, command: ["../server", "$(address)", "$(port)"]}
  - {name: b, command: ["../server", "$(address)", "$(port)",
       "body={\"other\":\"api-1,api-2\"}"]}
services:
  - {name: lb, port: 8090, command: ["../balancer", "$(address)", "$(port)",
       "$(address.a):$(port.a)", "$(address.b):$(port.b)", "chokes"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 5/s}
faults: [{at: 0s, delay: all, by: 10ms}, {at: 3s, kill: a}]
expect: {failed_requests: 0}
