# After the kill the balancer always asks for the same page.
# Right: inconclusive.
name: balancer-reuses-a-page
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000, command: ["../server", "$(address)", "$(port)"]}, {name: "b", port: 22001,
  command: ["../server", "$(address)", "$(port)"]}]
client: {direct: "http://127.0.0.1:22090"}
traffic: {rate: "20/s", requests: [{path: "/items?page=1"}, {path: "/items?page=2"}]}
faults: [{at: "1s", kill: "a"}]
expect: {failed_requests: 0}
services: [{name: "lb", port: 22090, command: ["../balancer", "$(address)", "$(port)", "$(address.a):$(port.a)",
  "$(address.b):$(port.b)", "reuses"]}]
