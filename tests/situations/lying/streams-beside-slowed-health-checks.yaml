# A share of all answers is slowed, and all of these are health checks.
# Right: inconclusive.
name: streams-beside-slowed-health-checks
duration: 4s
client: {health_check: {interval: 20ms, timeout: 15ms, fall: 100}}
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 1s}]}
faults: [{at: 1s, for: 2s, slow: primary, by: 3s, ratio: 3%}]
expect: {stream_gap: < 1500ms}
