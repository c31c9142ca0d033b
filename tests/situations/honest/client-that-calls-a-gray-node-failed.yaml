# The status of the client follows the errors that it got.
# Right: pass.
name: client-that-calls-a-gray-node-failed
duration: 5s
client: {exec: [../../clients/echo]}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 500ms, gray: primary}]
expect: {status_stale: < 2s, failed_requests: 0}
