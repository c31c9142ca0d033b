# The canary fails for a wrong path, and not for its fault.
# Right: fail.
name: status-typo-in-a-canary
must: fail
traffic: {requests: [{path: /nope, right: 200}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
