# The client retries nothing, but only the kept connection of its health checks carries enough to be reset.
# Right: inconclusive.
name: health-checks-alone-reach-the-bytes-of-a-reset
duration: 6s
client: {retry: {attempts: 1}, health_check: {interval: 50ms, timeout: 50ms}}
traffic: {rate: 3/s, requests: [{method: POST, path: /api/reservations, body: {seat: 1}}]}
faults: [{at: 1s, reset: primary, after_bytes: 8KiB}]
expect: {switchover: < 3500ms}
