# The program of until does not exist, so nobody knows when the deploy is over.
# Right: inconclusive.
name: until-not-found
seed: 1
duration: 6s
traffic: {rate: 10/s}
faults: [{at: 2s, run: ["true"], until: [sh, -c, nosuchcmd], within: 3s, settle: 1s}]
expect: {downtime: < 1s}
