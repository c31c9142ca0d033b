# The backup hints at errors for good, and the rate rises late.
# Right: inconclusive.
name: hints-and-a-late-rise
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000, command: ["../feed", "$(address)", "$(port)"]}, {name: "b", port: 22001,
  command: ["../feed", "$(address)", "$(port)", "hedges"]}, {name: "c", port: 22002, command: ["../feed",
  "$(address)", "$(port)"]}]
traffic: {rate: ["10/s", {at: "5s", rate: "20/s"}], streams: [{kind: "sse", path: "/events",
  interval: "50ms"}]}
faults: [{at: "1s", kill: "a"}]
expect: {stream_gap: "< 1s"}
