# The client has got errors from the primary, whose health is fine, and calls it healthy.
# Right: fail.
name: client-that-calls-a-gray-node-healthy
duration: 5s
client: {exec: [../../clients/echo, --bad=calls-all-healthy]}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 500ms, gray: primary}]
expect: {status_stale: < 2s, failed_requests: 0}
