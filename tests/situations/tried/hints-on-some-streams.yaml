# Streams are spread, and one node hints at errors.
# Right: inconclusive.
name: hints-on-some-streams
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000, command: ["../feed", "$(address)", "$(port)"]}, {name: "b", port: 22001,
  command: ["../feed", "$(address)", "$(port)", "hedges"]}, {name: "c", port: 22002, command: ["../feed",
  "$(address)", "$(port)"]}]
traffic: {rate: "0/s", streams: [{kind: "sse", path: "/events", interval: "50ms", count: 6}]}
faults: [{at: "1s", kill: "a"}]
expect: {stream_gap: "< 1s"}
client: {order: "round-robin"}
