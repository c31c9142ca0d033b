# Callers with a long query wait for a throttled line to carry it, and the simulation has to count it too.
# Right: fail.
name: simulated-requests-have-their-query
duration: 5s
client: {profile: none}
traffic:
  rate: 10/s
  slow: 2s
  requests:
    - path: "/api/raft/status?token=abcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefgh\
        abcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefgh\
        abcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefghabcdefgh"
faults: [{at: 1s, for: 3s, throttle: primary, rate: 500B/s}]
expect: {failed_requests: 0, latency.max: < 1200ms}
