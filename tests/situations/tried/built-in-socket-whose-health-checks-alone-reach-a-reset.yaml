# Only health checks reach the bytes of the reset, and the socket is never cut.
# Right: inconclusive.
name: built-in-socket-whose-health-checks-alone-reach-a-reset
duration: 5s
client: {health_check: {interval: 20ms}}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, reset: primary, after_bytes: 8KiB}]
expect: {switchover: < 1s, stream_gap: < 1s}
