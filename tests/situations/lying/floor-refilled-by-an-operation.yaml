# A reload cuts answers, and the requests that come past the duration make up for those that failed.
# Right: inconclusive.
name: floor-refilled-by-an-operation
duration: 2s
nodes: [{name: blue, port: 8080, command: [../server, "$(address)", "$(port)", whole=no]}]
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, run: [curl, -s, "http://127.0.0.1:8080/reload"], inside: true, settle: 3s}]
expect: {successes: at least 40}
