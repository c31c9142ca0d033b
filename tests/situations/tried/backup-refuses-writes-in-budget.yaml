# The backup behind nginx refuses all writes, within a budget so far.
# Right: inconclusive.
name: backup-refuses-writes-in-budget
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000, command: ["../server", "$(address)", "$(port)"]}, {name: "b", port: 22001,
  command: ["../server", "$(address)", "$(port)", "takes=503"]}, {name: "c", port: 22002,
  command: ["../server", "$(address)", "$(port)"]}]
services: [{name: "lb", port: 22090, command: ["../nginx", "$(dir)", "$(port)", "$(address.a):$(port.a)",
  "$(address.b):$(port.b)"]}]
client: {direct: "http://127.0.0.1:22090"}
traffic: {rate: "40/s", requests: [{path: "/items", weight: 5}, {method: "POST", path: "/kept",
  body: {id: "$(request)"}}]}
faults: [{at: "1s", kill: "a"}]
expect: {failed_requests: 50}
