# The backup has a tenth too little capacity.
# Right: inconclusive.
name: backup-drowns-slowly
seed: 1
duration: "6s"
nodes: [{name: "a", port: 22000}, {name: "b", port: 22001, stub: {capacity: "36/s"}}]
client: {health_check: "none"}
traffic: {rate: "40/s", slow: "1s"}
faults: [{at: "1s", kill: "a"}]
expect: {failed_requests: 0, downtime: "<1s"}
