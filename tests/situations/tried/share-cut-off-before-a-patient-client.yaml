# A share of the connections is cut off, and the client would wait for 10 s.
# Right: fail.
name: share-cut-off-before-a-patient-client
duration: 6s
client: {attempt_timeout: 10s, request_deadline: 30s, health_check: {interval: 200ms, fall: 100}}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 4s, cut_off: primary, of: 30%}]
expect: {switchover: < 1s, failed_requests: 0}
