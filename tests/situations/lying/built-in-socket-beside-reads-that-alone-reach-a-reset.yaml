# Only reads reach the bytes of the reset, and the socket is never cut.
# Right: inconclusive.
name: built-in-socket-beside-reads-that-alone-reach-a-reset
duration: 5s
client: {profile: none}
traffic: {rate: 50/s, requests: [{path: /api/providers}],
          streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, reset: primary, after_bytes: 8KiB}]
expect: {stream_gap: < 1s, failed_requests: 20, successes: at least 200}
