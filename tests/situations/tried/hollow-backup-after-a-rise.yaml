# The load rises, and then a backup with empty lists takes over.
# Right: inconclusive.
name: hollow-backup-after-a-rise
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000, command: ["../server", "$(address)", "$(port)"]}, {name: "b", port: 22001,
  command: ["../server", "$(address)", "$(port)", "body=[]"]}]
traffic: {rate: ["20/s", {at: "500ms", rate: "40/s"}], requests: [{path: "/items"}]}
faults: [{at: "3s", kill: "a"}]
expect: {failed_requests: 0}
