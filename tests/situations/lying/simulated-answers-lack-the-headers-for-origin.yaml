# Callers who send Origin wait 1.4 s on a throttled line, since their answers have more headers.
# Right: fail.
name: simulated-answers-lack-the-headers-for-origin
duration: 5s
client: {profile: none}
traffic:
  rate: 10/s
  slow: 2s
  requests: [{path: /api/raft/status, headers: {Origin: "https://shop.example.com"}}]
faults: [{at: 1s, for: 3s, throttle: primary, rate: 500B/s}]
expect: {failed_requests: 0, latency.max: < 1200ms}
