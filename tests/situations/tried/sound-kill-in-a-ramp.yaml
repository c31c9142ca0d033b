# A kill comes in a ramp that stays below the capacity.
# Right: pass.
name: sound-kill-in-a-ramp
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000, stub: {capacity: "100/s"}}, {name: "b", port: 22001,
  stub: {capacity: "100/s"}}]
traffic: {rate: ["10/s", {at: "1ms", rate: "95/s", over: "5900ms"}]}
faults: [{at: "3s", kill: "a"}]
expect: {failed_requests: 0}
