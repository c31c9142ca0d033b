# One of three stubs behind HAProxy has a growing queue.
# Right: inconclusive.
name: one-of-three-drowns-behind-haproxy
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000}, {name: "b", port: 22001, stub: {capacity: "18/s"}}, {name: "c",
  port: 22002}, {name: "d", port: 22003}]
client: {direct: "http://127.0.0.1:22090", order: "round-robin"}
traffic: {rate: "60/s", requests: [{path: "/api/providers"}], slow: "1s"}
faults: [{at: "1s", kill: "a"}]
expect: {failed_requests: 0, latency.max: "< 1500ms"}
services: [{name: "lb", port: 22090, command: ["../haproxy", "$(dir)", "$(port)", "$(address.a):$(port.a)",
  "$(address.b):$(port.b)", "server c $(address.c):$(port.c) check inter 100 fall 1",
  "server d $(address.d):$(port.d) check inter 100 fall 1", "default-server check inter 100 fall 1",
  "timeout server 30s", "retry-on conn-failure empty-response"]}]
