# Half of the writes are only at a node that is throttled for good.
# Right: inconclusive.
name: writes-only-at-a-node-that-stays-throttled
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404]}
client: {order: round-robin, attempt_timeout: 500ms}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: $(request), seat: a}}]}
verify: {get: /kept/$(request), field: seat}
faults: [{at: 525ms, throttle: a, rate: 50B/s}]
expect: {lost: 0, failed_requests: 30}
