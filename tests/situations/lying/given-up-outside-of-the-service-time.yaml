# Nearly a third of the callers wait until they give up, and are in no service time.
# Right: inconclusive.
name: given-up-outside-of-the-service-time
duration: 5s
traffic: {rate: 50/s, slow: 2s, cancel: {after: 600ms, ratio: 100%}}
faults: [{at: 1s, for: 2s, slow: primary, by: 3s, ratio: 30%}]
expect: {service.p99: < 300ms, cancelled: at most 100, failed_requests: 0}
