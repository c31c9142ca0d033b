# Both feeds hint at errors equally often.
# Right: pass.
name: hints-as-ever
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000, command: ["../feed", "$(address)", "$(port)", "hedges"]}, {name: "b",
  port: 22001, command: ["../feed", "$(address)", "$(port)", "hedges"]}]
traffic: {rate: "0/s", streams: [{kind: "sse", path: "/events", interval: "50ms"}]}
faults: [{at: "1s", kill: "a"}]
expect: {stream_gap: "< 1s"}
