# A node flaps that hangs for good at each start after a kill.
# Right: inconclusive.
name: flap-hangs
duration: 8s
nodes:
  - {name: a, ready: {within: 3s},
     command: &c [sh, -c, 'mkdir $2/$3 || sleep 99; exec ../server $0 $1', $(address), $(port), $(dir), $(name)]}
  - {name: b, command: *c}
traffic: {rate: 20/s, requests: [{path: /x}]}
faults: [{at: 1s, flap: a, every: 3s, down: 1s}]
expect: {failed_requests: 0}
